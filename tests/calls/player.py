"""Plays the steps of a sequence in this process, and checks each one.  sequences.txt describes their form."""
import ctypes
import functools
import json
import re
from typing import Any, TextIO

from call import ACCEPTED, MORE_DATA, Call, Failure
from library import api
from tables import ALL_FUNCTIONS, CODES, Function

CLUSREG_DELETE_VALUE = 4
# Known limits.  A disk with a dependency is refused only after it has moved into a new group.  A request that a lock
# refuses is logged, and so a node that is down gets its own copy of the unchanged configuration.
REFUSALS_THAT_CHANGE = re.compile(r"AddResourceToClusterSharedVolumes .* 5048|(Online|Offline|Restart)Cluster.* 5960")


def command(line: str) -> dict:
    return json.loads(api.dll.WsfcsimCommand(line.encode()).decode(errors="replace"))


def microseconds() -> int:
    return round(command("show time")["time"] * 1e6)


class Names(dict):
    def __missing__(self, name: str) -> None:
        """A handle of the generator is NULL unless it was opened, so that shrinking can remove any step."""
        if not re.fullmatch(r"h\d+", name):
            raise KeyError(name)


class Player:
    def __init__(self, log: TextIO, server_times: list[int] | None):
        """`log` gets each step before it runs.  With `server_times`, each call lasts as long as it did on a server."""
        self.log, self.server_times = log, server_times
        self.names = Names({name: int(row["number"], 16) for name, row in CODES.items()})
        self.names.update({name: functools.partial(self.call, function) for name, function in ALL_FUNCTIONS.items()})
        self.answers: list[str] = []
        self.times: list[int] = []
        self.succeeded: set[str] = set()
        self.keys_of_ports: dict[int, int] = {}
        api.dll.probe_state.restype = ctypes.c_uint64
        api.dll.probe_problem.restype = api.dll.probe_name.restype = ctypes.c_char_p
        microseconds()  # opens the cluster
        api.dll.WsfcsimDriveClock(1)  # otherwise a wait on a server's port would take real time
        self.is_served = api.dll.WsfcsimIsAttached()
        self.state = None if self.is_served else api.dll.probe_state()

    def play(self, step: str) -> Call | None:
        print(step, file=self.log, flush=True)
        variable, expression, expected = re.fullmatch(r"(?:(\w+) = )?(.*?)(?: -> (\d.*))?", step).groups()
        result = eval(expression, self.names)
        if isinstance(result, str):
            self.answers.append(str(api.dll.WsfcsimRun(result.encode())))
            self.check("a line", may_change=True)
            result = None
        else:
            self.answers.append(" ".join(map(ascii, [result.status, *result.outputs])))
            self.names[variable] = result.handle
            if result.status in ACCEPTED:
                self.succeeded.update(re.findall(r"^\w+|CLUSCTL_\w+", expression))
        if expected and not f"{self.answers[-1]} ".startswith(f"{expected} "):
            raise Failure(f"the answer is {self.answers[-1][:200]}")
        return result

    def check(self, subject: str, may_change: bool) -> None:
        if self.is_served:
            command("advance 0s")  # after a wait, a server could answer the next call before a timer of the same instant
            self.times.append(microseconds())
        elif self.server_times is not None:
            command(f"advance {max(0, self.server_times.pop(0) - microseconds()) if self.server_times else 0}us")
        else:
            before, self.state = self.state, api.dll.probe_state()
            if self.state != before and not may_change:
                raise Failure(f"{subject} changes the cluster")
            if problem := self.state != before and api.dll.probe_problem():
                raise Failure(f"a database would not open: {problem.decode()}")

    def call_once(self, function: Function, given: tuple) -> Call:
        call = Call(function, given)
        if self.server_times is not None and function.letters[0] == "h":
            api.dll.probe_look_at_port(ctypes.c_void_p(given[0]))
        subject = f"{function.name} with the status {call.status}"
        self.check(subject, function.changes and call.status in ACCEPTED or function.failure == "WAIT" or bool(REFUSALS_THAT_CHANGE.match(subject)))
        return call

    def call(self, function: Function, *given: Any) -> Call:
        if function.failure == "BLOCK" and (commit := self.notify_batch_port(given[0])).status != 0:
            return commit
        call = self.call_once(function, given)
        if function.opens == "HREGBATCHPORT":
            self.keys_of_ports[call.handle] = given[0]
        if call.status == MORE_DATA and self.call_once(function, tuple(call.asks)).status == MORE_DATA:
            if not self.is_served and self.server_times is None:  # if time passes, the answer can grow
                raise Failure(f"{function.name} needs more than the sizes that it asked for")
        return call

    def notify_batch_port(self, port: int) -> Call:
        """Commits a batch on the port's key.  Reading an empty port would wait for another thread."""
        batch = self.names["ClusterRegCreateBatch"](self.keys_of_ports.get(port)).handle
        self.names["ClusterRegBatchAddCommand"](batch, CLUSREG_DELETE_VALUE, "Absent", 0, None)
        return self.names["ClusterRegCloseBatch"](batch, 1)
