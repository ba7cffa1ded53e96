"""A client in plain Python: python3 examples/example.py [URL [KEY]]."""

import json
import sys
import urllib.error
import urllib.parse
import urllib.request

BASE = sys.argv[1] if len(sys.argv) > 1 else "http://127.0.0.1:9001"
KEY = sys.argv[2] if len(sys.argv) > 2 else "greeting-python"

# Asks the node itself, even if http_proxy is set.
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def send(method, key, value=None, headers={}):
    """Return the status, the headers and the body of an answer."""
    url = f"{BASE}/kv?key={urllib.parse.quote(key, safe='')}"
    request = urllib.request.Request(url, data=value, method=method, headers=headers)
    try:
        with DIRECT.open(request, timeout=10) as answer:
            return answer.status, answer.headers, answer.read()
    except urllib.error.HTTPError as error:
        return error.code, error.headers, error.read()


status, headers, _ = send("PUT", KEY, b"hello")
print(f"put {status}, {headers['Dynamo-Replicas']}")
status, _, value = send("GET", KEY)
print(f"get {status}, {value.decode()}")
print(f"delete {send('DELETE', KEY)[0]}")
print(f"get {send('GET', KEY)[0]}")

# Two people fill a cart at once. Keys that begin with "cart/" keep both values until one who has read them writes.
CART = f"cart/{KEY}"
send("PUT", CART, b"milk")
send("PUT", CART, b"bread")
status, headers, body = send("GET", CART)
if status == 300:
    things = {thing for each in json.loads(body)["values"] for thing in each["value"].split(", ")}
    send("PUT", CART, ", ".join(sorted(things)).encode(), {"Dynamo-Context": headers["Dynamo-Context"]})
print(f"cart {send('GET', CART)[2].decode()}")

# One request stores many keys, and another one lists them with their values.
lines = "".join(json.dumps({"key": f"many/{KEY}/{n}", "value": word}) + "\n" for n, word in enumerate(["one", "two"]))
DIRECT.open(f"{BASE}/kv", lines.encode(), timeout=10).close()
prefix = urllib.parse.quote(f"many/{KEY}/", safe="")
with DIRECT.open(f"{BASE}/kv?values=true&prefix={prefix}", timeout=10) as page:
    print("many " + ", ".join(entry["value"] for entry in json.load(page)["keys"]))
