"""Misbehaving clients on both sockets of the server that runs this script."""
import os
import random
import resource
import socket
import struct
import subprocess
import sys

VERSION = int(subprocess.check_output([sys.argv[1]]))
GREETING, CALL, LINE, LOAD = 1, 2, 3, 4
OPEN_CLUSTER = 1


def numbers(*values):
    return struct.pack(f"<{len(values)}I", *values)


def sized(data):
    return numbers(len(data)) + data


def connect(tcp):
    if tcp:
        host, port = os.environ["WSFCSIM_TCP"].split(":")
        return socket.create_connection((host, int(port)), timeout=120)
    connection = socket.socket(socket.AF_UNIX)
    connection.connect(os.environ["WSFCSIM_SERVER"])
    connection.settimeout(120)
    return connection


def ask(connection, request):
    """Returns the answer, or None if the server closed the connection."""
    try:
        connection.sendall(sized(request))
        with connection.makefile("rb") as stream:
            header = stream.read(4)
            return stream.read(struct.unpack("<I", header)[0]) if header else None
    except ConnectionError:
        return None


def greeting(version=VERSION, token=os.environ["WSFCSIM_TOKEN"]):
    return numbers(GREETING) + b"WSFC" + numbers(version) + sized(os.urandom(16)) + sized(token.encode())


def client(tcp):
    connection = connect(tcp)
    assert ask(connection, greeting()) == numbers(0, 0)
    return connection


def line(text):
    return numbers(LINE, 0) + sized(text.encode())


def misbehave(tcp, chance):
    assert b"another version" in ask(connect(tcp), greeting(version=VERSION ^ 1))
    assert not tcp or b"TOKEN" in ask(connect(tcp), greeting(token="0" * 32))
    assert ask(connect(tcp), line("Stop-Cluster")) is None
    for _ in range(100):
        with connect(tcp) if chance.random() < 0.3 else client(tcp) as connection:
            connection.sendall(chance.randbytes(chance.randrange(1, 200)))
        with client(tcp) as connection:
            ask(connection, numbers(CALL, 0, chance.randrange(200)) + chance.randbytes(chance.randrange(40)))
    name = numbers(1) + sized("n".encode("utf-16-le") * 32767)
    answer = ask(client(tcp), numbers(CALL, 0, OPEN_CLUSTER) + name + bytes(8))
    assert struct.unpack_from("<I4xI", answer) == (0, 87), answer
    assert ask(client(tcp), line("Get-ClusterGroup " + "n" * 32767)) is not None
    assert b"writes no files" in ask(client(tcp), line("Get-ClusterLog -Destination ."))
    for text in ("include secret.scn", "lab secret.scn", "database secret.scn"):
        assert b"SECRET" not in ask(client(tcp), line(text))
        assert b"SECRET" not in ask(client(tcp), numbers(LOAD, 0) + sized(text.encode()))
    with client(tcp) as vanishing:
        vanishing.sendall(sized(line("await node NODE1 State Down within 1h")))
        assert ask(client(tcp), line("")) is not None
    half, deaf = client(tcp), client(tcp)
    half.sendall(sized(line("Stop-Cluster"))[:-3])
    try:
        for _ in range(2000):
            deaf.sendall(sized(line("Get-ClusterGroup")))
    except ConnectionError:
        pass
    return [half, deaf]


def main():
    most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(most, 4096), most))
    with open("secret.scn", "w", encoding="ascii") as file:
        file.write("SECRET\n")
    bystander = client(False)
    before = ask(bystander, line("Get-ClusterNode"))
    assert b"NODE2" in before
    for tcp in (False, True):
        kept = misbehave(tcp, random.Random(1)) + [connect(tcp) for _ in range(1000)]
        assert ask(bystander, line("Get-ClusterNode")) == before
        assert ask(client(tcp), line("Get-ClusterNode")) == before
        for connection in kept:
            connection.close()


main()
