// Tests examples/client.mjs on a real cluster. ExamplesIT runs it with the URLs of three nodes.
import { deepEqual, equal, ok, rejects } from "node:assert/strict";
import { Client } from "../../../../examples/client.mjs";

const nodes = process.argv.slice(2);
const [n1, n2, n3] = nodes;
const union = (lists) => [...new Set(lists.flat())].sort();
const patient = { timeout: 30_000 };

// Records the requests and pauses of the client. A function in beforeWrites runs before the next write is sent.
const { fetch: send, setTimeout: later } = globalThis;
const requests = [];
const beforeWrites = [];
let pauses = 0;
globalThis.fetch = async (url, request) => {
  requests.push({ url, ...request });
  if (["PUT", "DELETE"].includes(request.method)) await beforeWrites.shift()?.();
  return send(url, request);
};
globalThis.setTimeout = (...call) => {
  if (new Error().stack.split("\n")[2].includes("/client.mjs:")) pauses++;
  return later(...call);
};
const writes = () => requests.filter(({ method }) => method === "PUT");
const loss = () => Promise.reject(new TypeError("lost"));

async function eventually(check) {
  for (const end = Date.now() + 60_000; ; await new Promise((resolve) => later(resolve, 100))) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}

async function cut(node, peer) {
  const body = JSON.stringify({ peer, drop: true, seconds: 120 });
  ok((await send(`${node}/admin/links`, { method: "POST", headers: { "Content-Type": "application/json" }, body })).ok);
}

const client = new Client(nodes, patient);

// A login that is lost, and arrives after the logout, does not bring the session back.
beforeWrites.push(loss);
const late = await client.logIn("bob");
const [lost] = writes();
beforeWrites.push(loss);
await client.logOut(late);
equal((await send(lost.url, lost)).status, 204);
equal(await client.findSession(late), undefined);

// A session is renewed once in the last third of its time, but not after a logout.
const brief = new Client(nodes, { ...patient, sessionSeconds: 300 });
const old = await brief.logIn("bob");
requests.length = 0;
for (let i = 0; i < 3; i++) equal(await client.findSession(old), "bob");
equal(writes().length, 1);
const ending = await brief.logIn("bob");
beforeWrites.push(() => client.logOut(ending));
equal(await client.findSession(ending), "bob");
equal(await client.findSession(ending), undefined);

const expiring = await new Client(nodes, { ...patient, sessionSeconds: 1 }).logIn("eve");
await eventually(async () => equal(await client.get(`session/${expiring}`), undefined));

// A sibling in Base64 is merged, and a refusal is not repeated at another node.
for (const item of ["tea\x7f", "jam"]) await send(`${n1}/kv/cart/client-odd?w=3&timeout=30000`, { method: "PUT", body: JSON.stringify([item]) });
deepEqual(await client.readCart("cart/client-odd", union), ["jam", "tea\x7f"]);
requests.length = 0;
await rejects(client.get("key", { r: 9 }), /400/);
equal(requests.length, 1);

// After a write without a response, the client waits until the write's deadline has passed.
beforeWrites.push(loss);
requests.length = 0;
await new Client(nodes).put("client/lost", "value");
ok(Date.now() >= writes()[0].headers["Dynamo-Deadline"] + 500);
ok(pauses > 0);

// n1 is cut off. The client begins there, goes on to another node without a pause, and stays at that node.
const session = await client.logIn("ann");
await Promise.all([cut(n1, "n2"), cut(n1, "n3"), cut(n2, "n1"), cut(n3, "n1")]);
pauses = 0;
const split = new Client(nodes, { timeout: 5000 });
await split.put("client/a b&c", "first");
requests.length = 0;
await split.put("client/a b&c", "second");
equal(await split.get("client/a b&c"), "second");
await split.delete("client/a b&c");
equal(await split.get("client/a b&c"), undefined);
ok(requests.every(({ url }) => !url.startsWith(`${n1}/`)));

const alone = new Client([n1]);
await eventually(() => rejects(alone.put("client/alone", "value"), /"outcome":"rejected"/));
await new Client(nodes, patient).put("client/rejected", "value");
equal(await new Client(nodes, patient).findSession(session), "ann");
await new Client(nodes, patient).logOut(session);
await new Client(nodes, patient).updateCart("cart/client", union, ["milk"]);
await alone.updateCart("cart/client", union, ["bread"], { r: 1, w: 1 });
equal(pauses, 0);

await Promise.all(nodes.map((node) => send(`${node}/admin/links`, { method: "DELETE" })));
await eventually(async () => deepEqual(await alone.readCart("cart/client", union), ["bread", "milk"]));
equal(await alone.findSession(session), undefined);
console.log("The client holds.");
