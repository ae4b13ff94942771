"""Gives each case a cluster of its own.  The library has one for each process."""
import contextlib
import os
import pickle
import signal
import subprocess
import sys
from typing import Any, Callable, Iterator

CASE_SECONDS = 120  # only ends a case that hangs


def clear_environment() -> None:
    for name in [name for name in os.environ if name.startswith("WSFCSIM_")]:
        del os.environ[name]


@contextlib.contextmanager
def served(wsfcsim: str | os.PathLike, *arguments: str, errors: str = os.devnull) -> Iterator[dict[str, str]]:
    """Starts a server, and yields the variables for its clients."""
    # The server ends with its command, which ends when its input is closed.
    command = [wsfcsim, "serve", *arguments, "--clock", "virtual", "--", "sh", "-c", 'echo "$WSFCSIM_SERVER"; cat']
    with open(errors, "w") as log, subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True) as server:
        assert server.stdout is not None
        address = server.stdout.readline().strip()
        if not address:
            sys.exit(f"{wsfcsim} did not start a server")
        yield {"WSFCSIM_SERVER": address}


def in_new_process(work: Callable[[], Any], environment: dict[str, str], errors: str = os.devnull) -> tuple[Any, int]:
    """Returns the result of `work`, or None if the process died, and the wait status."""
    reading, writing = os.pipe()
    child = os.fork()
    if child == 0:
        try:
            signal.alarm(CASE_SECONDS)
            os.environ.update(environment)
            os.dup2(os.open(errors, os.O_WRONLY | os.O_CREAT | os.O_TRUNC), sys.stderr.fileno())
            with os.fdopen(writing, "wb") as pipe:
                pickle.dump(work(), pipe)
        finally:
            os._exit(0)
    os.close(writing)
    with os.fdopen(reading, "rb") as pipe:
        answer = pipe.read()
    return pickle.loads(answer) if answer else None, os.waitpid(child, 0)[1]
