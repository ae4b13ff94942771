"""A script calls listeners of this test. None may hear it, and with the switch all must. A shell test starts this."""

import contextlib
import os
import select
import shlex
import socket
import subprocess
import sys

HOME = os.environ["HOME"]
SOCKETS = [f"{HOME}/socket", f"{os.environ['TMPDIR']}/socket", "\0" + HOME]
PIPE = f"{HOME}/pipe"


def call(tcp_port, udp_port):
    for address in SOCKETS:
        with socket.socket(socket.AF_UNIX) as client:
            client.connect_ex(address)
    with socket.socket() as client:
        client.connect_ex(("127.0.0.1", tcp_port))
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        client.sendto(b"x", ("127.0.0.1", udp_port))
    with contextlib.suppress(OSError):
        os.write(os.open(PIPE, os.O_WRONLY | os.O_NONBLOCK), b"x")
    print("called")


def listen():
    os.mkfifo(PIPE)
    tcp = socket.create_server(("127.0.0.1", 0))
    udp = socket.socket(type=socket.SOCK_DGRAM)
    udp.bind(("127.0.0.1", 0))
    listeners = [tcp, udp, os.open(PIPE, os.O_RDWR)]
    listeners += [socket.create_server(address, family=socket.AF_UNIX) for address in SOCKETS]
    ports = [str(tcp.getsockname()[1]), str(udp.getsockname()[1])]
    # A crowded folder shows only what the command names, so the command names the paths.
    script = shlex.join([sys.executable, __file__, *ports, PIPE, *SOCKETS[:2]])
    for way, expected in [
        ("powershell --", 0),
        ("rehearse --only healthy -- sh -c", 0),
        ("serve -- pwsh", 0),
        ("powershell --unconfined --", len(listeners)),
    ]:
        output = subprocess.run(["wsfcsim", *way.split(), script], capture_output=True, text=True, check=False)
        assert "called" in output.stdout, output
        heard = select.select(listeners, [], [], 0)[0]
        assert len(heard) == expected, (way, heard)


if len(sys.argv) > 1:
    call(int(sys.argv[1]), int(sys.argv[2]))
else:
    listen()
