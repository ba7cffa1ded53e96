// Draws the page. The cart and all requests are in shop.js.

const MERGE_SHOWN_MILLIS = 20000;
const REPLICA_TEXTS = { newest: "✓ has it", stale: "≠ differs", missing: "– no copy", refused: "… not ready", down: "✕ no link" };

const copyOf = (template) => document.getElementById(template).content.firstElementChild.cloneNode(true);

function setText(parent, selector, text) {
  const element = parent.querySelector(selector);
  if (element.textContent !== `${text}`) element.textContent = text; // screen readers announce each write
}

function createTile(title, text, state = "") {
  const tile = Object.assign(copyOf("tile"), { className: state });
  setText(tile, "b", title);
  setText(tile, "span", text);
  return tile;
}

export function showDashboardLink(url, key) {
  if (/^https?:/.test(url)) document.getElementById("dashboard").href = `${url}/big-screen?key=${encodeURIComponent(key)}`;
}

export function createPanel(name, products, actions) {
  const panel = Object.assign(copyOf("shopper"), { id: name, ariaLabel: name });
  panel.querySelector(".like").onclick = actions.like;
  for (const product of products) {
    const row = panel.querySelector(".cart").appendChild(copyOf("product"));
    setText(row, ".name", product);
    row.querySelector(".quantity").dataset.item = product;
    for (const button of row.querySelectorAll("button")) {
      button.ariaLabel = `${button.textContent} ${product}`;
      button.onclick = () => actions[button.className](product);
    }
  }
  document.getElementById("start")?.remove();
  return document.getElementById("shoppers").appendChild(panel);
}

function statusText({ node, replicas, problem, saved }) {
  if (!saved) return `… Not saved yet. ${problem ?? ""}`;
  if (!node) return problem ?? "Connecting…";
  const copies = replicas.filter(({ state }) => state === "newest").length;
  return copies ? `✓ Saved, found on ${copies} ${copies === 1 ? "node" : "nodes"}` : "✓ Saved";
}

export function showShopper(panel, shopper) {
  const { node, replicas = [], problem, saved, shown, stored } = shopper;
  panel.dataset.state = problem ? "failed" : saved ? "saved" : "saving";
  setText(panel, "h2", node ? `${panel.id} at ${node}` : panel.id);
  setText(panel, ".status", statusText(shopper));
  const textOf = (state) => (state === "newest" && !saved ? "… saving" : (REPLICA_TEXTS[state] ?? "? silent"));
  const sorted = replicas.toSorted((a, b) => a.node.localeCompare(b.node));
  panel.querySelector(".replicas").replaceChildren(...sorted.map(({ node, state }) => createTile(node, textOf(state), state)));
  for (const number of panel.querySelectorAll("[data-item]")) {
    const { item } = number.dataset;
    number.textContent = stored || !saved ? shown[item] : "?";
    number.classList.toggle("unsaved", shown[item] !== (stored?.[item] ?? 0));
    number.closest("li")?.classList.toggle("chosen", shown[item] > 0);
  }
}

const reached = { Ann: [], Bob: [] };
let mergeTimer;

// The network is split if both shoppers reach nodes, but none in common.
export function showSplit(name, replicas = []) {
  reached[name] = replicas.filter(({ state }) => state !== "down").map(({ node }) => node).sort();
  const { Ann, Bob } = reached;
  const split = Ann.length > 0 && Bob.length > 0 && !Ann.some((node) => Bob.includes(node));
  if (split && !document.body.classList.contains("split")) hideMerge();
  document.body.classList.toggle("split", split);
  setText(document, "#split", split ? `The network is split. Ann reaches ${Ann.join(" and ")}. Bob reaches ${Bob.join(" and ")}.` : "");
}

const hideMerge = () => document.getElementById("merge").replaceChildren();

export function showMerge(siblings, result) {
  const notice = copyOf("merged");
  setText(notice, "h2", `The shop has merged ${siblings.length} siblings`);
  const tiles = siblings.toSorted().map(([node, cart]) => createTile(`Saved through ${node}`, cart));
  notice.querySelector("ul").append(...tiles, createTile("→ With the changes of each", result, "result"));
  document.getElementById("merge").replaceChildren(notice);
  clearTimeout(mergeTimer);
  mergeTimer = setTimeout(hideMerge, MERGE_SHOWN_MILLIS);
}
