#!/usr/bin/env python3
"""Checks which requests the proxies of deploy/ repeat. Of their three nodes, two are stand-ins, and one is dead.

Usage: .ci/test-repeats.py FOLDER, a folder for temporary files
"""
import http.client
import http.server
import re
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path

# HAProxy can repeat only a small body, and nginx keeps a large one in a file.
BODIES = {"PUT": b"small", "DELETE": b"", "POST": b"large" * 20_000}

ODD_PATH = "/kv/a%2Fb//c/../%25%FF?w=1"

# Replaces the 5 s for which the proxies wait for a read, and the 10 s of nginx for a short wait.
READ_SECONDS = 1

arrived: list[str] = []

# The stand-ins that answer nothing, not even a health check.
paused: set[object] = set()


class Node(http.server.BaseHTTPRequestHandler):
    """Answers /kv/busy with 503, closes the connection after /kv/silent, and accepts all else.

    The first request for /kv/paused takes longer than a proxy waits for a read. The first request for /kv/lamp pauses its node.
    """

    def answer(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path.startswith("/kv") and (self.command == "GET" or body == BODIES[self.command]):
            arrived.append(self.path)
        if self.path.startswith("/kv/lamp") and len(arrived) == 1:
            paused.add(self.server)
        if self.server in paused:
            threading.Event().wait()
        if self.path == "/kv/paused" and len(arrived) == 1:
            if self.command == "GET":
                threading.Event().wait()
            time.sleep(READ_SECONDS + 0.3)
        if self.path != "/kv/silent":
            self.send_response(503 if self.path.startswith("/kv/busy") else 200)
            self.send_header("Content-Length", "0")
            self.end_headers()

    do_GET = do_PUT = do_DELETE = do_POST = answer

    def log_message(self, *_: object) -> None:
        pass


def start_node() -> int:
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Node)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_port


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])


def send(port: int, method: str, path: str) -> tuple[int, int]:
    """Returns the status, and how often the request has reached a node."""
    arrived.clear()
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
    connection.request(method, path, body=BODIES.get(method))
    return connection.getresponse().status, len(arrived)


def leaves_paused_node(port: int, wait: int) -> bool:
    """Whether a waiting client gets an answer within the 30 s of send(), if it asks again after a closed connection."""
    try:
        return send(port, "GET", f"/kv/lamp?wait={wait}")[0] == 200
    except ConnectionError:
        return send(port, "GET", f"/kv/good?wait={wait}")[0] == 200
    except TimeoutError:
        return False
    finally:
        paused.clear()


def check(command: list[str], port: int, wait: int) -> None:
    proxy = subprocess.Popen(command, stderr=subprocess.DEVNULL)
    try:
        end = time.monotonic() + 30
        while socket.socket().connect_ex(("127.0.0.1", port)) != 0:
            assert time.monotonic() < end and proxy.poll() is None, f"{command[0]} has not started"
            time.sleep(0.1)
        for method in ["PUT", "DELETE", "POST"] * 3:
            for path, status in [("/kv/good", 200), ("/kv/busy", 503), ("/kv/silent", 502)]:
                seen = send(port, method, path)
                assert seen == (status, 1), f"{command[0]}, {method} {path}: status and arrivals are {seen}"
        send(port, "PUT", ODD_PATH)
        assert arrived == [ODD_PATH], f"{command[0]} changes a key: {arrived}"
        assert send(port, "GET", "/kv/busy")[1] > 1, f"{command[0]} does not repeat a read"
        assert send(port, "GET", f"/kv/busy?wait={wait}")[1] > 1, f"{command[0]} keeps a waiting read at a node that is cut off"
        assert send(port, "GET", "/kv/paused")[0] == 200, f"{command[0]} keeps a read at a paused node"
        assert send(port, "PUT", "/kv/paused") == (200, 1), f"{command[0]} does not wait for a slow write"
        assert leaves_paused_node(port, wait), f"{command[0]} keeps a waiting read at a paused node"
    finally:
        proxy.terminate()
        proxy.wait()


work = Path(sys.argv[1])
ports = {"9001": start_node(), "9002": free_port(), "9003": start_node(), "8080": free_port()}
ports |= {port: free_port() for port in ["8000", "8001", "8002"]}


def with_ports(name: str) -> str:
    text = (Path(__file__).parent.parent / "deploy" / name).read_text()
    text = re.sub(r"(proxy_read_timeout|set-timeout server) (5|10)s", rf"\1 {READ_SECONDS}s", text)
    return re.sub(r"(?<=:)\d{4}\b", lambda port: str(ports[port[0]]), text)


folders = "".join(f"{of}_temp_path {work}/repeats-{of};" for of in ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"])
(work / "repeats.conf").write_text(
    f"daemon off; pid {work}/repeats.pid; events {{}} http {{ access_log off; {folders}\n{with_ports('nginx.conf')} }}")
(work / "repeats.cfg").write_text(with_ports("haproxy.cfg"))
check(["nginx", "-e", "stderr", "-c", str(work / "repeats.conf")], ports["8000"], wait=5)

# Other requests can turn the rotation so that a write gets the dead node each time. The weight has the same effect.
unlucky = (work / "repeats.conf").read_text().replace(f":{ports['9002']} max_fails", f":{ports['9002']} weight=1000 max_fails")
assert "weight" in unlucky
(work / "unlucky.conf").write_text(unlucky)
check(["nginx", "-e", "stderr", "-c", str(work / "unlucky.conf")], ports["8000"], wait=5)
check(["haproxy", "-db", "-f", str(work / "repeats.cfg")], ports["8002"], wait=60)
