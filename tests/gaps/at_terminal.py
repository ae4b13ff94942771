"""Runs a command at a terminal, types `exit` at PowerShell's prompt, and ends with the command's exit code.

Usage: at_terminal.py COMMAND...
"""

import contextlib
import os
import pty
import signal
import sys

ASK_CURSOR = b"\x1b[6n"

child, terminal = pty.fork()
if child == 0:
    os.execvpe(sys.argv[1], sys.argv[1:], {**os.environ, "TERM": "xterm"})
signal.alarm(300)
shown = b""
has_typed = False
with contextlib.suppress(OSError):  # Linux reports the end of a terminal as an error
    while block := os.read(terminal, 4096):
        shown += block
        os.write(terminal, b"\x1b[1;1R" * block.count(ASK_CURSOR))
        if not has_typed and b"PS " in shown and b"> " in shown.partition(b"PS ")[2]:
            os.write(terminal, b"exit\r")
            has_typed = True
sys.stdout.buffer.write(shown)
sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
