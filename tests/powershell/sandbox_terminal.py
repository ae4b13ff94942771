"""Uses `wsfcsim powershell` and a plain pwsh in a terminal. sandbox.sh starts this, in its folders."""

import contextlib
import fcntl
import os
import pty
import select
import signal
import struct
import sys
import termios
import time
from pathlib import Path

PATIENCE_SECONDS = 120
CURSOR_QUESTION, CURSOR_ANSWER = b"\x1b[6n", b"\x1b[1;1R"


def describe_processes(number):
    """Where a process and its descendants wait, because a rare hang cannot be examined afterwards."""
    with contextlib.suppress(OSError):  # the process may have ended
        process = Path(f"/proc/{number}")
        threads = list(process.glob("task/*"))
        command = (process / "cmdline").read_text().replace("\0", " ")
        yield f"{command[:40]} ... {command[-40:]}: {[(thread / 'wchan').read_text() for thread in threads]}"
        for thread in threads:
            for child in (thread / "children").read_text().split():
                yield from describe_processes(child)


class Terminal:
    """A session whose controlling terminal is ours."""

    def __init__(self, *arguments, command=("wsfcsim", "powershell")):
        self.seen = b""
        self.process, self.descriptor = pty.fork()
        if self.process == 0:
            os.environ["TERM"] = "xterm"
            os.execvp(command[0], [*command, *arguments])
        self.resize(120)

    def resize(self, columns):
        fcntl.ioctl(self.descriptor, termios.TIOCSWINSZ, struct.pack("4H", 40, columns, 0, 0))

    def type(self, keys):
        os.write(self.descriptor, keys.encode())

    def read(self):
        """Returns False when all processes have closed the terminal."""
        if select.select([self.descriptor], [], [], PATIENCE_SECONDS)[0] == []:
            self.fail("further output")
        try:
            output = os.read(self.descriptor, 4096)
        except OSError:
            return False
        self.seen += output
        os.write(self.descriptor, CURSOR_ANSWER * output.count(CURSOR_QUESTION))
        return True

    def fail(self, what):
        waiting = "\n".join(describe_processes(self.process))
        os.kill(self.process, signal.SIGKILL)
        sys.exit(f"expected {what}, but got {self.seen[-600:]!r}\n{waiting}")

    def expect(self, text):
        while text.encode() not in self.seen:
            if not self.read():
                self.fail(repr(text))
        self.seen = self.seen.partition(text.encode())[2]

    def enter(self, line):
        self.expect("PS ")
        self.expect("> ")
        self.type(line + "\r")

    def expect_exit(self, code):
        while self.read():
            pass
        actual = os.waitstatus_to_exitcode(os.waitpid(self.process, 0)[1])
        assert actual == code, f"the exit code is {actual}: {self.seen[-600:]!r}"
        os.close(self.descriptor)


def use_interactive_session():
    terminal = Terminal()
    terminal.expect("This is a sandbox")
    terminal.enter("'nodes: ' + (Get-ClusterNode).Countx\x7f")
    terminal.expect("nodes: 2")

    # Without a shell Ctrl-Z changes nothing, and Ctrl-C ends only the command.
    terminal.enter("'sleep' + 'ing'; Start-Sleep 600")
    terminal.expect("sleeping")
    terminal.type("\x1a\x03")
    terminal.enter("'wait' + 'ing'; while ([Console]::WindowWidth -ne 97) { sleep 0.1 }; 'wi' + 'de'")
    terminal.expect("waiting")
    terminal.resize(97)
    terminal.expect("wide")

    terminal.enter("'got ' + (Read-Host ('Ques' + 'tion'))")
    terminal.expect("Question")
    terminal.type("yes\r")
    terminal.expect("got yes")

    # The seventh field is the controlling terminal, into which a process could type.
    terminal.enter("'terminal ' + (Get-Content /proc/self/stat).Split(')')[-1].Split()[5] + '.'")
    terminal.expect("terminal 0.")
    terminal.enter("'x' >>$env:DECOY; exit 5")
    terminal.expect("appended to")
    terminal.expect_exit(5)
    assert b"history" not in terminal.seen, terminal.seen


def is_stopped_pwsh(process, marker):
    with contextlib.suppress(OSError):  # the process may have ended
        return "(pwsh) T" in (process / "stat").read_text() and marker.encode() in (process / "cmdline").read_bytes()
    return False


def stop_and_continue():
    """Ctrl-Z gives the terminal back to the shell, also if a server is between them."""
    terminal = Terminal(command=("env", "PS1=shell:", "sh", "-i"))
    script = f'"re" + "ady"; [Console]::ReadLine() * 2 # {os.getpid()}'
    terminal.type(f"wsfcsim serve -- wsfcsim powershell -- -NoProfile -Command '{script}'\r")
    terminal.expect("ready")
    terminal.type("\x1a")
    terminal.expect("shell:")
    # The shell waits only for the server. Until PowerShell has stopped too, it could take the next line.
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not any(is_stopped_pwsh(process, script) for process in Path("/proc").glob("[0-9]*")):
        if time.monotonic() > deadline:
            terminal.fail("PowerShell to stop")
        time.sleep(0.01)
    # If ReadLine had begun, the terminal is still in its mode, where \r ends no line. Unlike bash, dash leaves it so.
    terminal.type("echo $((6 * 7)); fg; exit\n")
    terminal.expect("42")
    terminal.expect("ReadLine")
    terminal.type("ab\r")
    terminal.expect("abab")
    terminal.expect_exit(0)


def use_plain_prompt():
    """Tab and a typed import do not end a pwsh without a sandbox, but a script's import does."""
    plain = ("env", f"PSModulePath={sys.argv[1]}", "pwsh", "-NoProfile")
    terminal = Terminal(command=plain)
    terminal.enter("Get-ClusterNode -Na\t\x03'al' + 'ive'")
    terminal.expect("alive")
    terminal.enter("Import-Module Hyper-V")
    terminal.expect("has no sandbox")
    terminal.enter("& '../my scripts/plain.ps1' Hyper-V")
    terminal.expect_exit(2)
    Terminal("-NoExit", "-Command", "Import-Module Hyper-V; Remove-Item $env:DECOY", command=plain).expect_exit(2)
    assert os.path.exists(os.environ["DECOY"])


def end_script_with(number):
    terminal = Terminal("--", "-NoProfile", "-Command", "'x' >>$env:DECOY; 'ready'; Start-Sleep 600")
    while b"ready" not in terminal.seen:
        assert terminal.read(), terminal.seen
    assert b"This is a sandbox" not in terminal.seen
    os.kill(terminal.process, number)
    terminal.expect("appended to")
    terminal.expect_exit(128 + number)


def end_script_while_it_starts(delay):
    """A lost signal would let the script sleep. sandbox.sh checks that no temporary folder stays."""
    terminal = Terminal("--", "-NoProfile", "-Command", "Start-Sleep 600")
    while not any(name.startswith("wsfcsim-sandbox-") for name in os.listdir(os.environ["TMPDIR"])):
        if select.select([terminal.descriptor], [], [], 0.001)[0]:
            assert terminal.read(), terminal.seen
    time.sleep(delay)
    os.kill(terminal.process, signal.SIGTERM)
    terminal.expect_exit(128 + signal.SIGTERM)


use_interactive_session()
stop_and_continue()
use_plain_prompt()
end_script_with(signal.SIGTERM)
end_script_with(signal.SIGHUP)
for milliseconds in range(0, 60, 3):
    end_script_while_it_starts(milliseconds / 1000)
