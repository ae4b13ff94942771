"""Holds `wsfcsim serve --http` against docs/openapi.json.  Usage: http_routes.py WSFCSIM ROOT"""
import http.client
import json
import os
import pathlib
import random
import re
import resource
import socket
import subprocess
import sys
import time
import unittest

WSFCSIM, ROOT = sys.argv[1], pathlib.Path(sys.argv[2])
if len(sys.argv) == 3:  # start a server, which runs this script again
    SERVE = [WSFCSIM, "serve", "--clock", "virtual", "--http", "127.0.0.1:0", "--"]
    PROBE = subprocess.run(SERVE + ["true"], capture_output=True, text=True, check=False)
    if "has no HTTP" in PROBE.stderr:
        print(PROBE.stderr)
        sys.exit(77)
    os.execv(WSFCSIM, SERVE + [sys.executable, *sys.argv, "served"])

API = json.loads((ROOT / "docs/openapi.json").read_text())
ADDRESS = ("127.0.0.1", int(os.environ["WSFCSIM_URL"].rpartition(":")[2]))
TYPES = {"object": dict, "array": list, "string": str, "boolean": bool, "integer": int, "number": float}
LAB = "host A memory=8GiB\nhost B memory=8GiB\nnetwork N bandwidth=10Gbit\nNew-Cluster -Name C -Node A,B\n"


def resolve(node):
    if "$ref" not in node:
        return node
    kind, name = node["$ref"].split("/")[2:]
    return API["components"][kind][name]


def validate(value, schema):
    schema = resolve(schema)
    assert isinstance(value, TYPES[schema["type"]]), (value, schema)
    assert all(name in value for name in schema.get("required", [])), (value, schema)
    for name in value if "properties" in schema else []:
        validate(value[name], schema["properties"][name])
    for item in value if "items" in schema else []:
        validate(item, schema["items"])


def send(method, path, body=None, headers=None):
    connection = http.client.HTTPConnection(*ADDRESS, timeout=300)
    usual = {"Authorization": "Bearer " + os.environ["WSFCSIM_TOKEN"], "Content-Type": "application/json"}
    connection.request(method, path, json.dumps(body) if isinstance(body, dict) else body, usual | (headers or {}))
    return connection


def ask(method, path, body=None, headers=None):
    """Returns the status and the JSON, both of which the description must allow."""
    connection = send(method, path, body, headers)
    response = connection.getresponse()
    described = resolve(API["paths"][path.partition("?")[0]][method.lower()]["responses"][str(response.status)])
    schema = described["content"][response.headers["Content-Type"]]["schema"]
    answer = None if schema.get("type") == "string" else json.load(response)
    connection.close()
    if answer is not None:
        validate(answer, schema)
    return response.status, answer


def command(line):
    return ask("POST", "/api/command", {"line": line})[1]


def wait_for_entry(kind):
    while not any(entry["kind"] == kind for entry in ask("GET", "/api/journal")[1]["entries"]):
        time.sleep(0.02)


def next_event(stream):
    fields = {}
    while "data" not in fields:
        name, _, value = stream.readline().decode().strip().partition(": ")
        fields[name] = value
    return fields


class Routes(unittest.TestCase):
    def setUp(self):
        self.assertEqual(ask("PUT", "/api/scenario", {"text": LAB})[0], 200)

    def test_the_description_has_every_route_and_every_refusal(self):
        routes = re.findall(r'^ROUTE\("(\w+)", "([^"]+)"', (ROOT / "sim/http/http_routes.def").read_text(), re.M)
        self.assertEqual(set(routes), {(m.upper(), path) for path, item in API["paths"].items() for m in item})
        for method, path in routes:
            operation = API["paths"][path][method.lower()]
            body = operation.get("requestBody", {}).get("content", {}).get("application/json", {}).get("example")
            cases = {
                "200": (path, body, None),
                "400": (path + "?since=x", None, None) if body is None else (path, '{"', None),
                "401": (path, None, {"Authorization": "Bearer " + "0" * 32}),
                "403": (path, None, {"Origin": "http://page.example"}),
                "413": (path, None, {"Content-Length": str(1 << 30)}),
                "415": (path, None, {"Content-Type": "text/plain"}),
                "421": (path, None, {"Host": "127.0.0.1.page.example"}),
                "422": (path, dict.fromkeys(body or (), "nonsense"), None),
            }
            for status in set(operation["responses"]) - {"503"}:
                self.assertEqual(ask(method, *cases[status])[0], int(status), (path, status))
            self.assertEqual(send("DELETE", path).getresponse().status, 405)
        self.assertEqual(send("GET", "/api/../etc/passwd").getresponse().status, 404)

    def test_a_wait_delays_nobody_and_ends_with_a_change_a_reset_or_its_client(self):
        for ending, status in (("Suspend-ClusterNode A", 200), ("reset", 503), (None, None)):
            command("reset")
            waiting = send("POST", "/api/command", {"line": "await node A State Paused within 1h"})
            wait_for_entry("await")
            if ending:
                command(ending)
                self.assertEqual(waiting.getresponse().status, status)
            waiting.close()
        wait_for_entry("abandon")

    def test_events_follow_the_cluster(self):
        stream = send("GET", "/api/events").getresponse()
        command("Suspend-ClusterNode A")
        event = next_event(stream)
        data = json.loads(event["data"])
        validate(data, API["components"]["schemas"]["Notification"])
        self.assertEqual((data["change"], data["name"], data["value"]), ("NODE_STATE_V2", "A", 2))
        self.assertEqual(next_event(send("GET", f"/api/events?since={int(event['id']) - 1}").getresponse())["data"], event["data"])
        command("reset")
        while next_event(stream)["event"] != "replaced":
            pass

    def test_a_scenario_is_taken_whole_or_not_at_all(self):
        status, answer = ask("PUT", "/api/scenario", {"text": "# hosts\nhost X memory=1GiB\nhots Y\n"})
        self.assertEqual((status, answer["line"]), (422, 3))
        self.assertEqual([node["Name"] for node in command("Get-ClusterNode")["values"]], ["A", "B"])
        hosts = [f"H{i}" for i in range(64)]
        text = "".join(f"host {host} memory=1TiB\n" for host in hosts) + "network N bandwidth=10Gbit\n"
        text += f"New-Cluster -Name C -Node {','.join(hosts[:16])}\n"
        text += "".join(f"Add-ClusterNode {host}\n" for host in hosts[16:])
        for i in range(8000):
            text += f"vm V{i} on {hosts[i % 64]} memory=1GiB\nAdd-ClusterVirtualMachineRole -VMName V{i}\n"
        unread = send("GET", "/api/events?since=0")
        self.assertEqual(ask("PUT", "/api/scenario", {"text": text})[1]["output"], "")
        self.assertEqual(command("Get-ClusterGroup V7999")["values"][0]["OwnerNode"], "H63")
        stream = send("GET", "/api/events?since=0").getresponse()
        self.assertEqual(next_event(stream)["event"], "lost")
        for _ in range(4096):  # many blocks
            self.assertEqual(next_event(stream)["event"], "notification")
        unread.close()

    def test_bad_clients_harm_nobody(self):
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (min(most, 4096), most))
        chance = random.Random(1)
        connections = [socket.create_connection(ADDRESS, timeout=300) for _ in range(1000)]
        for connection in connections[:100]:
            connection.sendall(chance.choice([b"", b"POST /api/command HTTP/1.1\r\n"]) + chance.randbytes(200))
        half = send("POST", "/api/command", '{"line":"Stop-Cl', {"Content-Length": "99"})
        for body in ("[]", '{"line":1}', '{"line":"a\\u0000"}', '{"line":"a","more":1}', b"\xff", "[" * 60000):
            self.assertEqual(ask("POST", "/api/command", body)[0], 400, body)
        self.assertFalse(command("Get-ClusterGroup " + "n" * 32767)["ok"])
        self.assertIn("writes no files", command("Get-ClusterLog -Destination .")["output"])
        self.assertEqual(len(command("Get-ClusterNode")["values"]), 2)
        for connection in connections + [half]:
            connection.close()


unittest.main(argv=sys.argv[:1], warnings="ignore")
