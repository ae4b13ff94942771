"""Tests move_vm against a simulated cluster.  wsfcsim and move_vm must be in PATH."""
import json
import os
import pathlib
import shlex
import subprocess
import tempfile
import time
import unittest
import urllib.request


class MoveTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        ready = pathlib.Path(folder.name, "ready")
        scenario = pathlib.Path(__file__).with_name("cluster.scn")
        server = subprocess.Popen(
            ["wsfcsim", "serve", scenario, "--clock", "100x", "--http", "127.0.0.1:0", "--ready", ready]
        )
        cls.addClassCleanup(server.wait)
        cls.addClassCleanup(server.terminate)
        while not ready.exists():
            if server.poll() is not None:
                raise RuntimeError("the server did not start")
            time.sleep(0.02)
        cls.variables = dict(shlex.split(line)[1].split("=", 1) for line in ready.read_text().splitlines())

    def request(self, path, body=None):
        request = urllib.request.Request(
            self.variables["WSFCSIM_URL"] + path,
            data=body and json.dumps(body).encode(),
            headers={"Authorization": "Bearer " + self.variables["WSFCSIM_TOKEN"], "Content-Type": "application/json"},
        )
        without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with without_proxy.open(request) as response:
            return json.load(response)

    def command(self, line):
        answer = self.request("/api/command", {"line": line})
        self.assertTrue(answer["succeeded"], answer["output"])
        return answer["values"]

    def move(self):
        environment = os.environ | self.variables
        return subprocess.run(["move_vm", "SQL01", "NODE2"], env=environment, capture_output=True, check=False)

    def setUp(self):
        self.command("reset")

    def test_moves_the_vm(self):
        self.assertEqual(self.move().returncode, 0)
        self.assertEqual(self.command("Get-ClusterGroup SQL01")[0]["OwnerNode"], "NODE2")

    def test_fails_and_does_not_retry_if_the_destination_crashes(self):
        self.command("fault host NODE2 crash when SQL01 enters copying memory after 1s")
        self.assertEqual(self.move().returncode, 1)
        self.command("await settled within 1h")
        self.assertEqual(self.command("Get-ClusterGroup SQL01")[0]["OwnerNode"], "NODE1")
        calls = [entry["arguments"] for entry in self.request("/api/journal")["entries"] if entry["kind"] == "call"]
        self.assertEqual([call["dwControlCode"] for call in calls], ["CLUSCTL_RESOURCE_VM_START_MIGRATION"])


if __name__ == "__main__":
    unittest.main()
