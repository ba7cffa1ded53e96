// The shopping cart of the Dynamo paper (§4.4). docs/applications.md says how to run it.

import { createPanel, showDashboardLink, showMerge, showShopper, showSplit } from "./view.js";

const query = new URLSearchParams(location.search);
const address = (portOrUrl) => (/^\d+$/.test(portOrUrl) ? `http://127.0.0.1:${portOrUrl}` : portOrUrl);
const NODES = (query.get("nodes") ?? "9001,9002,9003").split(",").map(address);
const KEY = `cart/${query.get("cart") ?? "shop"}`;
const PRODUCTS = ["Bread", "Cheese", "Milk", "Tea"];
const WAIT_SECONDS = 3; // short, because the page also shows which nodes it reaches
const RETRY_MILLIS = 500;
const TIMEOUT_MILLIS = 3000;

// A cart is a set of counts that only grow, and each shopper has counts of their own:
//   { "added/Milk/Ann-x7": 2, "removed/Milk/Ann-x7": 1, "likes/Bob-k2": 5 }
// So a merge takes the maximum of each count. Its order does not matter, and it can be repeated.
function merge(carts) {
  const names = carts.flatMap(Object.keys).sort();
  return Object.fromEntries(names.map((name) => [name, Math.max(...carts.map((counts) => counts[name] ?? 0))]));
}

const under = (counts, prefix) => Object.keys(counts).filter((name) => name.startsWith(`${prefix}/`));
const sum = (counts, prefix) => under(counts, prefix).reduce((total, name) => total + counts[name], 0);
const quantity = (counts, product) => sum(counts, `added/${product}`) - sum(counts, `removed/${product}`);
const totals = (counts) => Object.fromEntries([...PRODUCTS.map((product) => [product, quantity(counts, product)]), ["♥", sum(counts, "likes")]]);
const summary = (counts) => Object.entries(totals(counts)).flatMap(([item, count]) => (count ? `${count}\u00a0${item}` : [])).join(", ") || "nothing";
const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);

const increment = (counts, name) => ({ [name]: (counts[name] ?? 0) + 1 });

// A removal covers one addition that the shopper has seen. If it lowered that count instead, an
// older sibling would bring the product back, as it does in the paper.
function removal(counts, product) {
  const removed = (added) => added.replace("added", "removed");
  const added = under(counts, `added/${product}`).find((name) => counts[name] > (counts[removed(name)] ?? 0));
  return added ? increment(counts, removed(added)) : {};
}

// The dashboard shows the beginning of a value, so a summary comes first. Reads ignore it.
const encode = (counts) => JSON.stringify({ has: summary(counts), ...counts });
const decode = (value) => JSON.parse(value, (name, field) => (name === "has" ? undefined : field));

const send = (url, parameters, options) =>
  fetch(`${url}/kv/${encodeURIComponent(KEY)}?mode=sloppy&${parameters}`, { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MILLIS), ...options });

// With r=1 and w=1, a node answers even if it is cut off from all others.
async function request(url, options) {
  const answer = await send(url, "r=1&w=1", options);
  if (answer.status >= 400 && answer.status !== 404) throw new Error((await answer.json()).detail);
  if (answer.status === 200 && !answer.headers.has("Dynamo-Context")) throw new Error("cart/ is not in the setting siblings");
  return answer;
}

// A node's name is part of the version that it gives to a write, so the first visit always writes.
const nodeNames = new Map();

// Reads the siblings, merges them with the shopper's counts, and writes the result in their place.
async function readMergeWrite(url, counts) {
  const answer = await request(url);
  let tag = answer.headers.get("ETag");
  let siblings = [];
  if (answer.status === 200) siblings = [{ value: await answer.text() }];
  if (answer.status === 300) siblings = (await answer.json()).values;
  const carts = siblings.map(({ value }) => decode(value));
  const stored = merge([counts, ...carts]);
  if (!same(carts, [stored]) || !nodeNames.has(url)) {
    const headers = { "Content-Type": "application/json", "Dynamo-Context": answer.headers.get("Dynamo-Context") ?? "" };
    const written = await request(url, { method: "PUT", headers, body: encode(stored) });
    tag = written.headers.get("ETag");
    nodeNames.set(url, tag.match(/-(.+)-/)[1]);
  }
  if (carts.length > 1) showMerge(siblings.map(({ writer }, index) => [writer, summary(carts[index])]), summary(merge(carts)));
  return { url, tag, node: nodeNames.get(url), stored, replicas: await findReplicas(url, answer) };
}

// The header has the form "n1=newest n2=pending n3=down".
const replicasOf = (answer) => [...(answer.headers.get("Dynamo-Replicas") ?? "").matchAll(/(\S+)=(\S+)/g)].map(([, node, state]) => ({ node, state }));

// Only for the audience: finds the copies by a read that waits for every node that has not failed.
async function findReplicas(url, lastAnswer, lastR = Infinity) {
  const replicas = replicasOf(lastAnswer);
  const r = replicas.filter(({ state }) => !["down", "failed", "refused"].includes(state)).length;
  if (r === 0 || r >= lastR) return replicas;
  return findReplicas(url, await send(url, `r=${r}&timeout=1000&repair=false`, { method: "HEAD" }), r);
}

// Tries the nodes in turn. A write that arrives twice, or late, only adds a sibling.
async function synchronise(urls, counts) {
  let problem = `No node answers. Does the cluster run with --origins=${location.origin}?`;
  for (const url of urls) {
    try {
      return await readMergeWrite(url, counts);
    } catch (error) {
      const unanswered = error instanceof TypeError || error instanceof DOMException;
      if (!unanswered) problem = `The request failed: ${error.message}.`;
    }
  }
  return { problem };
}

// Ends when the node has another cart than the one with this tag, or when the time is over.
async function changeAt({ url, tag }, signal) {
  const headers = { "If-None-Match": tag };
  const ended = AbortSignal.any([signal, AbortSignal.timeout(WAIT_SECONDS * 1000 + TIMEOUT_MILLIS)]);
  const answer = url && (await send(url, `r=1&repair=false&wait=${WAIT_SECONDS}`, { method: "HEAD", headers, signal: ended }).catch(() => null));
  if (!answer || answer.status >= 400) await new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
}

async function runShopper(name, urls) {
  const id = `${name}-${Math.random().toString(36).slice(2)}`; // two tabs must not share a count
  const draft = `${name} ${KEY} ${urls}`; // keeps unsaved clicks during a reload
  let counts = JSON.parse(sessionStorage.getItem(draft) ?? "{}");
  let last = {};
  const change = (update) => {
    counts = merge([counts, update]);
    const saved = same(counts, last.stored ?? {});
    sessionStorage.setItem(draft, JSON.stringify(saved ? {} : counts));
    showShopper(panel, { ...last, saved, shown: totals(counts), stored: last.stored && totals(last.stored) });
  };
  let onClick = () => {};
  const click = (update) => {
    change(update);
    onClick();
  };
  const panel = createPanel(name, PRODUCTS, {
    like: () => click(increment(counts, `likes/${id}`)),
    add: (product) => click(increment(counts, `added/${product}/${id}`)),
    remove: (product) => click(removal(counts, product)),
  });
  change({});
  while (true) {
    const clicked = new Promise((resolve) => (onClick = resolve));
    last = { stored: last.stored, ...(await synchronise(urls, counts)) };
    change(last.stored ?? {});
    showSplit(name, last.replicas);
    const waiting = new AbortController();
    await Promise.race([clicked, changeAt(last, waiting.signal)]);
    waiting.abort();
  }
}

// With --port=8090, the first node has the port 8091.
const firstPort = parseInt(query.get("nodes")) || 9001;
showDashboardLink(address(query.get("dashboard") ?? (firstPort === 9001 ? 8080 : firstPort - 1)), KEY);
runShopper("Ann", NODES);
runShopper("Bob", NODES.toReversed());
