"""`wsfcsim winrm` with a shell script in the place of PowerShell: the shell, bad input and limits.

winrm.sh runs it as the listener's command. Usage: winrm_requests.py WSFCSIM
"""

import base64
import http.client
import json
import os
import signal
import socket
import ssl
import subprocess
import sys
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Callable
from xml.etree import ElementTree
from xml.sax.saxutils import escape

WSFCSIM = sys.argv.pop()
SHELL = "http://schemas.microsoft.com/wbem/wsman/1/windows/shell"
TRANSFER = "http://schemas.xmlsoap.org/ws/2004/09/transfer"
FILES = {
    name: Path(os.environ["WSFCSIM_WINRM_" + name])
    for name in ("PASSWORD_FILE", "CERTIFICATE", "ENDPOINTS", "INVENTORY", "INVENTORY_INI")
}
PASSWORD = FILES["PASSWORD_FILE"].read_text()
PORTS = {
    host: [int(url.split(":")[2].removesuffix("/wsman")) for url in urls]
    for host, *urls in (line.split("\t") for line in FILES["ENDPOINTS"].read_text().splitlines())
}
TRUST = ssl.create_default_context(cafile=FILES["CERTIFICATE"])
LISTENER = Path(f"/proc/{os.getppid()}")


def basic(credentials: str) -> str:
    return "Basic " + base64.b64encode(credentials.encode()).decode()


HEADERS = {"Authorization": basic("administrator:" + PASSWORD), "Content-Type": "application/soap+xml;charset=UTF-8"}


def envelope(action: str, body: str = "", shell: str = "", timeout: str = "PT5M", resource: str = SHELL + "/cmd") -> str:
    return f"""<s:Envelope xmlns:s="http://www.w3.org/2003/05/soap-envelope" xmlns:r="{SHELL}"
 xmlns:a="http://schemas.xmlsoap.org/ws/2004/08/addressing" xmlns:w="http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd">
<s:Header><a:Action>{TRANSFER if action in ("Create", "Delete", "Get") else SHELL}/{action}</a:Action>
<a:MessageID>uuid:&lt;1&amp;</a:MessageID><w:ResourceURI>{resource}</w:ResourceURI>
<w:OperationTimeout>{timeout}</w:OperationTimeout><w:MaxEnvelopeSize>153600</w:MaxEnvelopeSize>
<w:SelectorSet><w:Selector Name="ShellId">{shell}</w:Selector></w:SelectorSet></s:Header>
<s:Body>{body}</s:Body></s:Envelope>"""


def connect(host: str = "NODE1", tls: bool = False) -> http.client.HTTPConnection:
    if tls:
        return http.client.HTTPSConnection("127.0.0.1", PORTS[host][0], timeout=360, context=TRUST)
    return http.client.HTTPConnection("127.0.0.1", PORTS[host][1], timeout=360)


def post(body: str, headers: dict[str, str] = HEADERS, host: str = "NODE1", tls: bool = False,
         route: str = "POST /wsman") -> tuple[int, str]:
    connection = connect(host, tls)
    try:
        method, path = route.split()
        connection.request(method, path, body.encode(), headers)
        response = connection.getresponse()
        return response.status, response.read().decode()
    finally:
        connection.close()


class Fault(Exception):
    """Has the code and the message of a WSManFault."""


class Shell:
    def __init__(self, host: str = "NODE1", tls: bool = False, setting: str = "") -> None:
        self.host, self.tls, self.id, self.command = host, tls, "", ""
        self.id = self.call("Create", setting).findtext(".//{*}ShellId", "")

    def call(self, action: str, body: str = "", timeout: str = "PT5M") -> ElementTree.Element:
        status, text = post(envelope(action, body, self.id, timeout), host=self.host, tls=self.tls)
        reply = ElementTree.fromstring(text)
        assert reply.findtext(".//{*}RelatesTo") == "uuid:<1&" and len(text) <= 153600
        for fault in reply.iterfind(".//{*}WSManFault"):
            assert status == 500
            raise Fault(f"{fault.get('Code')} {fault.findtext('{*}Message')}")
        assert status == 200
        return reply

    def start(self, command: str, *arguments: str) -> "Shell":
        words = "".join(f"<r:Arguments>{escape(word)}</r:Arguments>" for word in arguments)
        reply = self.call("Command", f"<r:CommandLine><r:Command><![CDATA[{command}]]></r:Command>{words}</r:CommandLine>")
        self.command = reply.findtext(".//{*}CommandId", "")
        return self

    def send(self, data: bytes, end: str = "false", timeout: str = "PT5M") -> None:
        stream = f'<r:Stream Name="stdin" CommandId="{self.command}" End="{end}">{base64.b64encode(data).decode()}</r:Stream>'
        self.call("Send", f"<r:Send>{stream}</r:Send>", timeout)

    def receive_body(self) -> str:
        return f'<r:Receive><r:DesiredStream CommandId="{self.command}">stdout stderr</r:DesiredStream></r:Receive>'

    def receive(self, timeout: str = "PT5M") -> tuple[bytes, bytes, str | None]:
        reply = self.call("Receive", self.receive_body(), timeout)
        streams = {stream.get("Name"): base64.b64decode(stream.text or "") for stream in reply.iterfind(".//{*}Stream")}
        return streams.get("stdout", b""), streams.get("stderr", b""), reply.findtext(".//{*}ExitCode")

    def result(self) -> tuple[bytes, bytes, int]:
        output = errors = b""
        while True:
            more_output, more_errors, code = self.receive()
            output, errors = output + more_output, errors + more_errors
            if code is not None:
                return output, errors, int(code)

    def start_sleeper(self) -> int:
        """Returns the ID of a process that the command has started."""
        return int(self.start('powershell "sleep 600 & echo $!; wait"').receive()[0])

    def begin_receive(self) -> http.client.HTTPConnection:
        connection = connect(self.host, self.tls)
        connection.request("POST", "/wsman", envelope("Receive", self.receive_body(), self.id), HEADERS)
        return connection


def tell(line: str) -> str:
    return subprocess.run([WSFCSIM, "shell"], input=line, text=True, capture_output=True, check=True).stdout


def is_gone(pid: int) -> bool:
    try:
        return "State:\tZ" in Path(f"/proc/{pid}/status").read_text()
    except OSError:
        return True


def kilobytes_in_use() -> int:
    return int((LISTENER / "status").read_text().split("VmRSS:")[1].split()[0])


class Requests(unittest.TestCase):
    def eventually(self, condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + 60
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.02)

    def tearDown(self) -> None:
        self.assertEqual(Shell().start("hostname").result(), (b"NODE1\r\n", b"", 0), "another client was harmed")

    def test_secrets(self) -> None:
        self.assertRegex(PASSWORD, "^[0-9a-f]{32}$")
        self.assertEqual({path.stat().st_mode & 0o777 for path in FILES["INVENTORY"].parent.iterdir()}, {0o600})
        self.assertNotIn(PASSWORD, str(os.environ) + (LISTENER / "cmdline").read_text())
        self.assertNotIn("PRIVATE", FILES["CERTIFICATE"].read_text())
        inventory = json.loads(FILES["INVENTORY"].read_text())["all"]
        self.assertEqual(inventory["vars"]["ansible_password"], PASSWORD)
        self.assertEqual(inventory["hosts"]["NODE2"], {"ansible_host": "127.0.0.1", "ansible_port": PORTS["NODE2"][0]})

    def test_streams_and_exit_codes(self) -> None:
        shell = Shell("NODE2", tls=True)
        self.assertEqual(shell.start("echo", "<é>".join('""'), "%COMPUTERNAME%").result(), ('"<é>" NODE2\r\n'.encode(), b"", 0))
        self.assertEqual(shell.start('powershell "echo ab; echo c >&2; exit 7"').result(), (b"ab\n", b"c\n", 7))
        self.assertEqual(shell.start("notepad").result()[2], 1)
        self.assertEqual(shell.start("exit -3").result()[2], 4294967293)

    def test_a_shell_has_variables_and_a_folder(self) -> None:
        variables = '<r:Variable Name="COLOUR"> a=b</r:Variable><r:Variable Name="LD_PRELOAD">x</r:Variable>'
        shell = Shell(setting=f"<r:Environment>{variables}</r:Environment><r:WorkingDirectory>c:\\temp</r:WorkingDirectory>")
        line = 'echo [%colour%]& powershell "echo $COLOUR$LD_PRELOAD; basename $(pwd)"'
        self.assertEqual(shell.start(line).result(), (b"[ a=b]\r\na=b\nTemp\n", b"", 0))
        self.assertIn("the variable LD_PRELOAD", tell("show gaps"))
        missing = Shell(setting="<r:WorkingDirectory>C:\\missing</r:WorkingDirectory>")
        self.assertEqual(missing.start("hostname").result(), (b"", b"The directory name is invalid.\r\n", 267))
        data = os.urandom(300001)
        shell.start("powershell cat").send(data)
        shell.send(data[:2], end="true")
        self.assertEqual(shell.result(), (data + data[:2], b"", 0))

    def test_a_waiting_receive_blocks_nobody(self) -> None:
        shell = Shell().start("powershell cat")
        self.assertRaisesRegex(Fault, "^2150858793 .*OperationTimeout", shell.receive, "PT0.05S")
        waiting = shell.begin_receive()
        shell.send(b"abc")
        self.assertIn(b">YWJj<", waiting.getresponse().read())
        waiting.close()
        shell.call("Delete")

    def test_refused_heads(self) -> None:
        for status, message, route, changes in [
            (401, "password is wrong", "POST /wsman", {"Authorization": basic("Administrator:" + "0" * 32)}),
            (401, "password is wrong", "POST /wsman", {"Authorization": basic("Administrator:" + PASSWORD[:-1])}),
            (401, "password is wrong", "POST /wsman", {"Authorization": basic("Administrator:" + PASSWORD + "0")}),
            (401, "password is wrong", "POST /wsman", {"Authorization": basic("Somebody.Else:" + PASSWORD)}),
            (401, "password is wrong", "POST /wsman", {"Authorization": "Basic !"}),
            (401, "only Basic", "POST /wsman", {"Authorization": ""}),
            (401, "no NTLM", "POST /wsman", {"Authorization": "Negotiate TlRMTVNTUAABAAAA"}),
            (403, "web pages", "POST /wsman", {"Origin": "null"}),
            (404, "/wsman", "POST /other", {}),
            (405, "POST", "PUT /wsman", {}),
            (415, "soap", "POST /wsman", {"Content-Type": "text/plain"}),
        ]:
            headers = {name: value for name, value in (HEADERS | changes).items() if value}
            answer = post(envelope("Create"), headers, route=route)
            self.assertEqual((answer[0], message in answer[1]), (status, True), changes)

    def test_refused_bodies(self) -> None:
        shell = Shell()
        for message, body in [
            ("line 1: a DTD is not allowed", '<!DOCTYPE a [<!ENTITY b "c">]>' + envelope("Create", "&b;")),
            ("line 1: no element found", ""),
            ("envelope of SOAP 1.2", "<Envelope/>"),
            ("line 7: .*token", envelope("Create")[:-3]),
            ("nested too deeply", envelope("Create", "<a>" * 99)),
            ("expected a duration", envelope("Create", timeout="60")),
            ("at least 8192", envelope("Create").replace("153600", "100")),
            ("at most 512 bytes", envelope("Delete", shell="é" * 300)),
            ("expected the stream stdin", envelope("Send", '<r:Stream Name="other"/>')),
            ("too long", envelope("Command", f"<r:Command>{'a' * 200000}</r:Command>", shell.id)),
            ("shell was not found", envelope("Delete")),
            ("shell was not found", envelope("Delete", shell=Shell("NODE2").id)),
            ("command was not found", envelope("Receive", Shell().start("exit").receive_body(), shell.id)),
            ("PSRP .* is not modelled", envelope("Create", resource="http://schemas.microsoft.com/powershell/Microsoft.PowerShell")),
            ("resource wmi is not modelled", envelope("Get", resource="wmi")),
            ("Get is not modelled", envelope("Get")),
            ("Name of a variable", envelope("Create", '<r:Variable Name="A=B"/>')),
        ]:
            status, text = post(body)
            self.assertEqual(status, 500, message)
            self.assertRegex(ElementTree.fromstring(text).findtext(".//{*}Text", ""), message)
        self.assertIn("WinRM protocol PSRP", tell("show gaps"))

    def test_damaged_base64_is_not_accepted_in_part(self) -> None:
        for text in ["A===", "QUJDA===", "QUJDQQ", "====", "QQ==QQ==", "QU*D", "QUJDé", "-", "QUJD-", "QQ==-", "QUJD-QUJD"]:
            status, answer = post(envelope("Send", f'<r:Stream Name="stdin">{text}</r:Stream>'))
            self.assertEqual((status, "expected base64" in answer), (500, True), text)
        for ending in ["-", "-QUJD", "A==="]:
            headers = HEADERS | {"Authorization": HEADERS["Authorization"] + ending}
            self.assertEqual(post(envelope("Create"), headers)[0], 401, ending)

    def test_bodies_beyond_the_limit(self) -> None:
        self.assertEqual(post(envelope("Create").ljust(512000))[0], 200)
        self.assertEqual(post("", HEADERS | {"Content-Length": "512001"})[0], 413)
        chunked = connect()
        with self.assertRaises(ConnectionError):
            chunked.request("POST", "/wsman", iter([envelope("Create").encode(), b" " * 512000]), HEADERS)
            chunked.getresponse()
        chunked.close()

    def test_half_requests(self) -> None:
        head = "".join(f"{name}: {value}\r\n" for name, value in HEADERS.items())
        for port in PORTS["NODE1"]:
            for half in ("", "POST /wsm", f"POST /wsman HTTP/1.1\r\n{head}Content-Length: 99\r\n\r\n<s:"):
                with socket.create_connection(("127.0.0.1", port)) as client:
                    client.sendall(half.encode())
                    self.assertTrue(Shell(tls=True).id)

    def test_signal_and_delete_end_the_processes(self) -> None:
        for action, status in (("Signal", 200), ("Delete", 500)):
            shell = Shell()
            sleeper, waiting = shell.start_sleeper(), shell.begin_receive()
            shell.call(action, f'<r:Signal CommandId="{shell.command}"/>')
            self.assertEqual(waiting.getresponse().status, status)
            waiting.close()
            self.eventually(lambda sleeper=sleeper: is_gone(sleeper))

    def test_a_client_vanishes_in_a_receive(self) -> None:
        shell, other = Shell(tls=True), Shell()
        sleeper, other_sleeper = shell.start_sleeper(), other.start_sleeper()
        waiting = shell.begin_receive()
        self.assertRaises(Fault, other.receive, "PT0.3S")
        waiting.close()
        self.eventually(lambda: is_gone(sleeper))
        self.assertFalse(is_gone(other_sleeper))
        other.call("Delete")

    def test_200_shells_at_once(self) -> None:
        with ThreadPoolExecutor(200) as pool:
            shells = list(pool.map(lambda _: Shell(), range(200)))
            results = list(pool.map(lambda i: shells[i].start(f"exit {i}").result()[2], range(0, 200, 2)))
        self.assertEqual((len({shell.id for shell in shells}), results), (200, list(range(0, 200, 2))))

    def test_endless_output_and_unread_input(self) -> None:
        shell = Shell().start('powershell "echo $$; exec yes"')
        printer, before = int(shell.receive()[0].split()[0]), kilobytes_in_use()
        with self.assertRaisesRegex(Fault, "^2150858793"):
            for _ in range(20):
                shell.send(bytes(300000), timeout="PT0.5S")
        self.assertLess(kilobytes_in_use() - before, 50000)
        written = int(Path(f"/proc/{printer}/io").read_text().split("wchar:")[1].split()[0])
        self.assertLess(written, 2000000)
        for _ in range(10):
            self.assertIn(b"y", shell.receive()[0] + shell.receive()[0])
        shell.call("Delete")
        self.eventually(lambda: is_gone(printer))

    def test_a_crashed_host_does_not_answer(self) -> None:
        shell = Shell("NODE2")
        sleeper, waiting = shell.start_sleeper(), shell.begin_receive()
        tell("fault host NODE2 crash")
        self.assertRaises(ConnectionError, waiting.getresponse)
        self.eventually(lambda: is_gone(sleeper))
        # If the listener closes before the client's first byte, the error of TLS depends on the version of Python.
        for tls in (False, True):
            self.assertRaises((ConnectionError, ssl.SSLEOFError, ssl.SSLZeroReturnError), Shell, "NODE2", tls)
        tell("reset")
        self.assertRaisesRegex(Fault, "^2150858843", shell.start, "hostname")
        self.assertEqual(Shell("NODE2").start("hostname").result()[0], b"NODE2\r\n")


if sys.argv[-1] == "kill":
    Path("left-running").write_text(str(Shell().start_sleeper()))
    os.kill(os.getppid(), signal.SIGKILL)
    sys.exit()
outcome = unittest.main(exit=False).result
Path("left-running").write_text(str(Shell().start_sleeper()))
sys.exit(not outcome.wasSuccessful())
