"""Uses `wsfcsim powershell --sandbox` in a terminal. sandbox.sh starts this, in its folders."""

import fcntl
import os
import pty
import select
import signal
import struct
import sys
import termios
import time

PATIENCE_SECONDS = 120
CURSOR_QUESTION, CURSOR_ANSWER = b"\x1b[6n", b"\x1b[1;1R"


class Terminal:
    """A session whose controlling terminal is ours."""

    def __init__(self, *arguments):
        self.seen = b""
        self.process, self.descriptor = pty.fork()
        if self.process == 0:
            os.environ["TERM"] = "xterm"
            os.execvp("wsfcsim", ["wsfcsim", "powershell", "--sandbox", *arguments])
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
        os.kill(self.process, signal.SIGKILL)
        sys.exit(f"expected {what}, but got {self.seen[-600:]!r}")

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
    terminal.expect("This is a sandbox.")
    terminal.enter("'nodes: ' + (Get-ClusterNode).Countx\x7f")
    terminal.expect("nodes: 2")

    # Ctrl-Z changes nothing, and Ctrl-C ends only the command.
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
    terminal.enter("'x' >$env:DECOY; exit 5")
    terminal.expect("That is thrown away.")
    terminal.expect_exit(5)


def end_script_with(number):
    terminal = Terminal("--", "-NoProfile", "-Command", "'x' >$env:DECOY; 'ready'; Start-Sleep 600")
    while b"ready" not in terminal.seen:
        assert terminal.read(), terminal.seen
    assert b"This is a sandbox" not in terminal.seen
    os.kill(terminal.process, number)
    terminal.expect("That is thrown away.")
    terminal.expect_exit(128 + number)


def end_script_while_it_starts(delay):
    """A lost signal would let the script sleep. sandbox.sh checks that no copies stay."""
    terminal = Terminal("--", "-NoProfile", "-Command", "Start-Sleep 600")
    while not any(name.startswith("wsfcsim-hosts-") for name in os.listdir(os.environ["TMPDIR"])):
        if select.select([terminal.descriptor], [], [], 0.001)[0]:
            assert terminal.read(), terminal.seen
    time.sleep(delay)
    os.kill(terminal.process, signal.SIGTERM)
    terminal.expect_exit(128 + signal.SIGTERM)


use_interactive_session()
end_script_with(signal.SIGTERM)
end_script_with(signal.SIGHUP)
for milliseconds in range(0, 60, 3):
    end_script_while_it_starts(milliseconds / 1000)
