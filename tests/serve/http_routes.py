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
import urllib.parse

WSFCSIM, ROOT = sys.argv[1], pathlib.Path(sys.argv[2])
if len(sys.argv) == 3:  # start a server, which runs this script again
    SERVE = [WSFCSIM, "serve", "--clock", "virtual", "--http", "127.0.0.1:0", "--allow-gap", "Get-VMVideo", "--"]
    PROBE = subprocess.run(SERVE + ["true"], capture_output=True, text=True, check=False)
    if "has no HTTP" in PROBE.stderr:
        print(PROBE.stderr)
        sys.exit(77)
    os.execv(WSFCSIM, SERVE + [sys.executable, *sys.argv, "served"])

API = json.loads((ROOT / "docs/openapi.json").read_text())
ADDRESS = ("127.0.0.1", int(os.environ["WSFCSIM_URL"].rpartition(":")[2]))
TYPES = {"object": dict, "array": list, "string": str, "boolean": bool, "integer": int, "number": float}
LAB = "host A memory=8GiB\nhost B memory=8GiB\nnetwork N bandwidth=10Gbit\nNew-Cluster -Name C -Node A,B\n"
TASK = 'task "Pause A."\nhint "Suspend it."\nSuspend-ClusterNode A\ncheck node A State Paused\n'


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
        ask("POST", "/api/clock", {"clock": "virtual"})

    def test_gaps(self):
        for line in ("clear gaps", "Get-VMVideo SQL01", "get-vmvideo SQL01", "reset"):
            ask("POST", "/api/command", {"line": line})
        gap = {"kind": "command", "name": "Get-VMVideo", "count": 2, "place": ""}
        self.assertEqual(ask("GET", "/api/gaps")[1]["gaps"], [gap])

    def test_the_description_has_every_route_and_every_refusal(self):
        routes = re.findall(r'^ROUTE\("(\w+)", "([^"]+)"', (ROOT / "sim/testing/http/http_routes.def").read_text(), re.M)
        self.assertEqual(set(routes), {(m.upper(), path) for path, item in API["paths"].items() for m in item})
        for method, path in routes:
            operation = API["paths"][path][method.lower()]
            body = operation.get("requestBody", {}).get("content", {}).get("application/json", {}).get("example")
            cases = {
                "200": (path, body, None),
                "400": (path + "?since=x&marks=-1", None, None) if body is None else (path, '{"', None),
                "401": (path, None, {"Authorization": "Bearer " + "0" * 32}),
                "403": (path, None, {"Origin": "http://page.example"}),
                "413": (path, None, {"Content-Length": str(1 << 30)}),
                "415": (path, None, {"Content-Type": "text/plain"}),
                "421": (path, None, {"Host": "127.0.0.1.page.example"}),
                "422": (path, body and dict.fromkeys(body, "" if "trainee" in body else "nonsense"), None),
            }
            self.assertEqual(ask("PUT", "/api/lab", {"name": "pause", "text": LAB + TASK})[0], 200)
            for status in sorted(set(operation["responses"]) - {"503"}):
                if (method, path, status) == ("GET", "/api/scenario", "422"):
                    continue  # it needs a ClusAPI call; serve.sh makes one
                expected = {200, 503} if (path, status) == ("/", "200") else {int(status)}  # the page may not be built
                self.assertIn(ask(method, *cases[status])[0], expected, (path, status))
            self.assertEqual(send("DELETE", path).getresponse().status, 405)
        self.assertEqual(send("GET", "/api/../etc/passwd").getresponse().status, 404)

    def test_head_is_get_without_the_body(self) -> None:
        for path in ("/api/health", "/api/state", "/api/events"):
            connection = send("HEAD", path)
            response = connection.getresponse()
            usual = send("GET", path).getresponse()
            self.assertEqual((response.status, response.read()), (200, b""), path)
            self.assertEqual(response.headers["Content-Type"], usual.headers["Content-Type"])
            connection.request("GET", "/api/health")  # a stray body would be read as this answer
            self.assertEqual(connection.getresponse().status, 200)
        self.assertEqual(send("HEAD", "/api/state", None, {"Authorization": "Bearer wrong"}).getresponse().status, 401)
        self.assertEqual(send("HEAD", "/api/command").getresponse().status, 405)
        self.assertEqual(send("DELETE", "/api/scenario").getresponse().headers["Allow"], "GET, HEAD, PUT")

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
        # The notifications of the new cluster's set-up are not sent.
        command("Suspend-ClusterNode B")
        data = json.loads(next_event(stream)["data"])
        self.assertEqual((data["change"], data["name"], data["value"]), ("NODE_STATE_V2", "B", 2))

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

    def test_the_state_has_the_lab_the_clock_and_only_what_is_new(self):
        self.assertEqual(ask("PUT", "/api/lab", {"name": "pause", "text": LAB + TASK})[1]["output"], "Pause A.\n")
        before = ask("GET", "/api/state")[1]
        self.assertEqual((before["lab"]["name"], before["lab"]["solved"], before["ticking"]), ("pause", False, False))
        command("hint")
        command("Suspend-ClusterNode A")
        query = "/api/state?kind=node&name=A&" + urllib.parse.urlencode(before["cursor"])
        after = ask("GET", query)[1]
        self.assertEqual((after["lab"]["solved"], after["lab"]["hints"]), (True, ["Suspend it."]))
        self.assertEqual([(mark["name"], mark["state"]) for mark in after["marks"]], [("A", "paused")])
        self.assertEqual(after["inspection"]["status"]["text"], "Paused")
        command("undo")
        undone = ask("GET", query)[1]
        self.assertFalse(undone["lab"]["solved"])
        self.assertNotEqual(undone["cursor"]["generation"], before["cursor"]["generation"])
        for name, clock in (("watch:60x", ["auto", 60]), ("20x", ["running", 20]), ("paused", ["paused", 1])):
            ask("POST", "/api/clock", {"clock": name})
            self.assertEqual(list(ask("GET", "/api/state")[1]["clock"].values()), clock)
        status, answer = ask("PUT", "/api/lab", {"name": "bad", "text": "host A memory=1GiB\n\nhots B\n" + TASK})
        self.assertEqual((status, answer["line"], ask("GET", "/api/state")[1]["lab"]["name"]), (422, 3, "pause"))

    def test_a_console_gets_help_completion_and_files(self):
        idle = ask("POST", "/api/command", {"line": "await node A State Down within 1h", "jump": True})[1]
        self.assertIn("not within", idle["output"])  # it does not wait for another client
        self.assertIn("snapshot", command("help")["output"])
        self.assertIn("snapshot NAME", command("help commands")["output"])
        answer = ask("POST", "/api/completion", {"line": "Get-ClusterNode "})[1]
        self.assertEqual((answer["from"], answer["candidates"]), (16, ["A", "B"]))
        self.assertEqual(ask("POST", "/api/completion", {"line": "hin"})[1]["candidates"], ["hint"])
        files = ask("POST", "/api/command", {"line": "Get-ClusterLog -Node A -Destination .", "files": True})[1]["files"]
        self.assertEqual([file["name"].endswith("_cluster.log") and file["text"] != "" for file in files], [True])
        self.assertEqual(list(pathlib.Path().glob("*.log")), [])

    def test_the_view_token_only_watches(self):
        viewer = {"Authorization": "Bearer " + os.environ["WSFCSIM_VIEW_TOKEN"]}
        self.assertTrue(ask("GET", "/api/state", None, viewer)[1]["readOnly"])
        self.assertNotIn("readOnly", ask("GET", "/api/state")[1])
        for path, item in API["paths"].items():
            for method, operation in item.items():
                body = operation.get("requestBody", {}).get("content", {}).get("application/json", {}).get("example")
                refused = ask(method.upper(), path, body, viewer)[0] == 403
                self.assertEqual(refused, path not in ("/", "/api/health", "/api/state", "/api/events"), path)

    def test_other_web_pages_get_nothing(self):
        for host in ("127.evil.example", "localhost.evil.example:80", "127.0.0.1:80@evil.example", "127.0.0.10", ""):
            self.assertEqual(ask("GET", "/", None, {"Host": host})[0], 421, host)
        for host in ("127.0.0.1", "localhost", "[::1]"):
            self.assertEqual(ask("GET", "/api/state", None, {"Host": f"{host}:{ADDRESS[1]}"})[0], 200, host)
        for origin, status in ((os.environ["WSFCSIM_URL"], 200), ("http://127.0.0.1:1", 403), ("null", 403)):
            self.assertEqual(ask("POST", "/api/command", {"line": ""}, {"Origin": origin})[0], status, origin)
        token = os.environ["WSFCSIM_TOKEN"]
        self.assertEqual(ask("GET", "/api/state?token=" + token, None, {"Authorization": "", "Cookie": "token=" + token})[0], 401)
        preflight = send("OPTIONS", "/api/command", None, {"Authorization": "", "Origin": "http://page.example"}).getresponse()
        self.assertEqual((preflight.status, preflight.headers["Access-Control-Allow-Origin"]), (403, None))

    def test_the_page_is_public_and_has_neither_secrets_nor_names(self):
        markup = "<img src=x onerror=alert(1)>"
        self.assertFalse(command(f'Add-ClusterGroup "{markup}"')["refused"])
        self.assertIn(markup, [workload["name"] for workload in ask("GET", "/api/state")[1]["workloads"]])
        for path in ("/api/state", "/api/health", "/nothing", "/"):
            response = send("GET", path, None, {"Authorization": ""}).getresponse()
            policy = response.headers["Content-Security-Policy"]
            self.assertRegex(policy, "^default-src 'none';.*frame-ancestors 'none'")
            self.assertNotRegex(policy, "unsafe|\\*|http")
            names = ("X-Content-Type-Options", "Referrer-Policy", "Cross-Origin-Resource-Policy", "Set-Cookie")
            self.assertEqual([response.headers[name] for name in names], ["nosniff", "no-referrer", "same-origin", None])
        text = response.read().decode()
        self.assertRegex(text, '"server":true' if response.status == 200 else "^This server has no page: ")
        for secret in (markup, os.environ["WSFCSIM_TOKEN"], os.environ["WSFCSIM_VIEW_TOKEN"]):
            self.assertNotIn(secret, text)

    def test_no_request_reaches_a_file_of_the_server(self):
        pathlib.Path("own.scn").write_text(LAB + TASK)
        self.assertIn("opens no files", command("lab own.scn")["error"])
        for line in ("include own.scn", "run own.scn", "save new.scn", "submit new.txt"):
            self.assertFalse(command(line)["ok"], line)
        self.assertEqual(ask("PUT", "/api/scenario", {"text": "include own.scn\n"})[0], 422)
        self.assertEqual(ask("PUT", "/api/lab", {"name": "own.scn", "text": "include own.scn\n" + TASK})[0], 422)
        self.assertEqual(ask("PUT", "/api/lab", {"name": "own.scn", "text": ""})[0], 422)
        self.assertEqual(ask("PUT", "/api/lab", {"name": "../own", "text": LAB + TASK})[0], 422)
        self.assertEqual(list(pathlib.Path().glob("new.*")), [])

    def test_the_command_prints_the_address_and_keeps_tokens_only_on_request(self):
        def serve(*options):
            show = ["--", "sh", "-c", "echo $WSFCSIM_URL/#token=$WSFCSIM_TOKEN $WSFCSIM_VIEW_TOKEN"]
            clean = {name: value for name, value in os.environ.items() if not name.startswith("WSFCSIM_")}
            return subprocess.run([WSFCSIM, "serve", *options, *show], capture_output=True, text=True, env=clean, check=False)

        self.assertEqual(serve().stdout, "/#token=\n")  # no HTTP unless it is asked for
        runs = [serve("--http", "127.0.0.1:0", *options) for options in [()] * 2 + [("--token-file", "tokens")] * 2]
        for run in runs:
            self.assertRegex(run.stdout, r"^http://127\.0\.0\.1:\d+/#token=[0-9a-f]{32} [0-9a-f]{32}$")
            self.assertIn(run.stdout.split()[0], run.stderr)
        tokens = [run.stdout.partition("=")[2] for run in runs]
        self.assertEqual((len(set(tokens)), tokens[2], os.stat("tokens").st_mode & 0o777), (3, tokens[3], 0o600))
        pathlib.Path("tokens").write_text("notes")
        self.assertIn("not a token file", serve("--token-file", "tokens").stderr)
        self.assertEqual(pathlib.Path("tokens").read_text(), "notes")
        for option in (["--backend", "win32"], ["--allow-changes"]):  # a server has no way to a real cluster
            self.assertEqual(serve(*option).returncode, 2)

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
