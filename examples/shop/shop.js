// The shopping cart of the Dynamo paper (§4.4). docs/applications.md says how to run it.

const query = new URLSearchParams(location.search);
const NODES = (query.get("nodes") ?? "9001,9002,9003").split(",")
  .map((node) => (/^\d+$/.test(node) ? `http://127.0.0.1:${node}` : node));
const KEY = `cart/${query.get("cart") ?? "shop"}`;
const PRODUCTS = ["Bread", "Cheese", "Milk", "Tea"];
const POLL_MILLIS = 500;
const TIMEOUT_MILLIS = 3000;

// The value is a set of counts that only grow, and each shopper has counts of their own:
//   { "added/Milk/Ann-x7": 2, "removed/Milk/Ann-x7": 1, "likes/Bob-k2": 5 }
// So a merge takes the maximum of each count. Its order does not matter, and it can be repeated.
function merge(values) {
  const names = values.flatMap(Object.keys).sort();
  return Object.fromEntries(names.map((name) => [name, Math.max(...values.map((value) => value[name] ?? 0))]));
}

const under = (counts, prefix) => Object.entries(counts).filter(([name]) => name.startsWith(`${prefix}/`));
const sum = (counts, prefix) => under(counts, prefix).reduce((total, [, count]) => total + count, 0);
const quantity = (counts, product) => sum(counts, `added/${product}`) - sum(counts, `removed/${product}`);
const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);

const increment = (counts, name) => ({ [name]: (counts[name] ?? 0) + 1 });

// A removal covers the additions that the shopper has seen. If it only deleted their counts, an
// older sibling would bring the product back, as it does in the paper.
const removal = (counts, product) =>
  Object.fromEntries(under(counts, `added/${product}`).map(([name, count]) => [name.replace("added", "removed"), count]));

// With r=1 and w=1, a node answers even if it is cut off from all others.
async function request(node, options) {
  const url = `${node}/kv/${encodeURIComponent(KEY)}?r=1&w=1&mode=sloppy`;
  const answer = await fetch(url, { ...options, signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
  if (answer.status >= 400 && answer.status !== 404) throw new Error((await answer.json()).detail);
  return answer;
}

// Reads the siblings, merges them with the shopper's counts, and writes the result in their place.
async function readMergeWrite(node, counts) {
  const answer = await request(node);
  let siblings = [{}];
  if (answer.status === 200) siblings = [await answer.json()];
  if (answer.status === 300) siblings = (await answer.json()).values.map(({ value }) => JSON.parse(value));
  const stored = merge([counts, ...siblings]);
  if (!same(siblings, [stored])) {
    const headers = { "Content-Type": "application/json", "Dynamo-Context": answer.headers.get("Dynamo-Context") ?? "" };
    await request(node, { method: "PUT", headers, body: JSON.stringify(stored) });
  }
  return { node, siblings, stored };
}

// Tries the nodes in turn. A write that arrives twice, or late, only adds a sibling.
async function synchronise(nodes, counts) {
  let problem = `No node answers. Does the cluster run with --origins=${location.origin}?`;
  for (const node of nodes) {
    try {
      return await readMergeWrite(node, counts);
    } catch (error) {
      const unanswered = error instanceof TypeError || error instanceof DOMException;
      if (!unanswered) problem = `The request failed: ${error.message}.`;
    }
  }
  return { problem };
}

async function runShopper(name, nodes) {
  const id = `${name}-${Math.random().toString(36).slice(2)}`; // two tabs must not share a count
  let counts = {};
  let last = { problem: "Connecting…" };
  const change = (update) => {
    counts = merge([counts, update]);
    show(panel, counts, last);
  };
  const panel = createPanel(name, {
    like: () => change(increment(counts, `likes/${id}`)),
    add: (product) => change(increment(counts, `added/${product}/${id}`)),
    remove: (product) => change(removal(counts, product)),
  });
  show(panel, counts, last);
  while (true) {
    last = { stored: last.stored, ...(await synchronise(nodes, counts)) };
    change(last.stored ?? {});
    if (last.siblings?.length > 1) showMerge(panel, last.siblings);
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
  }
}

// The rest only draws the page.

const copyOf = (template) => document.getElementById(template).content.firstElementChild.cloneNode(true);

function setText(parent, selector, text) {
  const element = parent.querySelector(selector);
  if (element.textContent !== `${text}`) element.textContent = text; // screen readers announce each write
}

function createPanel(name, actions) {
  const panel = Object.assign(copyOf("shopper"), { id: name, ariaLabel: name });
  setText(panel, "h2", name);
  panel.querySelector(".like").onclick = actions.like;
  for (const product of PRODUCTS) {
    const row = panel.querySelector(".cart").appendChild(copyOf("product"));
    setText(row, ".name", product);
    for (const button of row.querySelectorAll("button")) {
      button.ariaLabel = `${button.textContent} ${product}`;
      button.onclick = () => actions[button.className](product);
    }
  }
  return document.querySelector("main").appendChild(panel);
}

function show(panel, counts, { node, stored, problem }) {
  const saved = same(counts, stored ?? {});
  const known = stored || !saved;
  panel.dataset.state = problem ? "failed" : saved ? "saved" : "saving";
  if (problem) setText(panel, ".status", `${saved ? "" : "Not saved yet. "}${problem}`);
  else setText(panel, ".status", `${saved ? "Saved" : "Saving"} through ${new URL(node).host}`);
  setText(panel, ".likes", known ? sum(counts, "likes") : "?");
  panel.querySelectorAll(".cart li").forEach((row, index) => {
    const count = quantity(counts, PRODUCTS[index]);
    setText(row, ".quantity", known ? count : "?");
    row.classList.toggle("chosen", count > 0);
  });
}

function showMerge(panel, siblings) {
  const lines = siblings.map((counts) => {
    const items = PRODUCTS.filter((product) => quantity(counts, product)).map((product) => `${quantity(counts, product)} ${product}`);
    const textContent = `${items.join(", ") || "Empty cart"} · likes: ${sum(counts, "likes")}`;
    return Object.assign(document.createElement("li"), { textContent });
  });
  panel.querySelector(".merge").hidden = false;
  setText(panel, ".merge b", `Merged ${siblings.length} siblings at ${new Date().toLocaleTimeString()}`);
  panel.querySelector(".merge ul").replaceChildren(...lines);
}

document.getElementById("start").remove();
runShopper("Ann", NODES);
runShopper("Bob", NODES.toReversed());
