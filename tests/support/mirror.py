"""Serves a folder on the loopback while a command runs, which finds the address in $MIRROR.

Usage: mirror.py FOLDER COMMAND...
Below /cut/ an answer ends early, and below /silent/ there is none.
"""

import functools
import http.server
import os
import subprocess
import sys
import threading


class Handler(http.server.SimpleHTTPRequestHandler):
    def do_GET(self):
        if self.path.startswith("/cut/"):
            self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Length: 1000\r\n\r\nthe beginning")
        elif self.path.startswith("/silent/"):
            self.rfile.read()
        else:
            super().do_GET()

    def log_message(self, *arguments):
        pass


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Handler, directory=sys.argv[1]))
threading.Thread(target=server.serve_forever, daemon=True).start()
os.environ.update(MIRROR=f"http://127.0.0.1:{server.server_port}", no_proxy="127.0.0.1")
sys.exit(subprocess.call(sys.argv[2:]))
