// One event stream per tab that is seen, since a browser opens only six connections to one host for all of its tabs.
// Reconnects with growing waits; polls while that fails, or while a proxy holds the stream back; says how fresh the page is.
import { apply, applyAll, value } from "./bind.js";
import { tell } from "./bus.js";
import { dropWaiting, withNextSample, withTable } from "./moment.js";
import { clock, renew } from "./part.js";

const STALE_AFTER = 8_000;
const QUIET_AFTER = 4_000; // the dashboard sends something every second
const LONGEST_WAIT = 15_000;
const FAILURES_BEFORE_POLLING = 3;
const POLL_EVERY = 3_000;

const WORDS = { connecting: "connecting…", live: "live", polling: "live, by polling", reconnecting: "reconnecting…", stale: "stale" };

let source;
let failures = 0;
let lastHeard = Date.now();
let lastStreamed = Date.now();
let polling;
let retry;
let state = "static";
let changing = false;
let renewMembers;
let mayReload;

// "whenMembersChange" renews the parts of the page that name the nodes. With "reloads" false, the page never reloads instead.
export function follow(whenMembersChange = () => renew("./", "ring-head", "ring", "node-table", "console-node", "console-mode", "links", "actions"), { reloads = true } = {}) {
  renewMembers = whenMembersChange;
  mayReload = reloads;
  document.getElementById("stream").hidden = false;
  show("connecting");
  if (!document.hidden) connect();
  setInterval(watch, 1_000);
  document.addEventListener("visibilitychange", () => (document.hidden ? disconnect() : connect()));
  addEventListener("pagehide", disconnect);
  addEventListener("pageshow", (event) => event.persisted && connect());
}

function disconnect() {
  clearTimeout(retry);
  stopPolling();
  source?.close();
}

function connect() {
  clearTimeout(retry);
  source?.close();
  lastStreamed = Date.now();
  source = new EventSource("events");
  receive("snapshot", (all) => {
    failures = 0;
    take(all);
  });
  receive("delta", (delta) => withTable(() => takeDelta(delta), delta.sample?.t));
  receive("timeline", (event) => withNextSample(() => tell("timeline", event)));
  receive("changed", (change) => tell("changed", change));
  source.onerror = lost;
}

function takeDelta(delta) {
  apply(delta.values);
  tell("delta", delta);
  if (value("page") !== document.body.dataset.page) changeMembers();
}

// A dashboard that was started with another nodes.json has another page.
function take(all) {
  dropWaiting();
  apply(all.values);
  const restarted = all.values.started !== document.body.dataset.started;
  document.body.dataset.started = all.values.started;
  if (all.values.page !== document.body.dataset.page) mayReload && restarted ? location.reload() : changeMembers();
  tell("snapshot", all);
}

// Nodes came or went, which changes the ring, the table, and where nodes can be chosen.
async function changeMembers() {
  if (changing) return;
  changing = true;
  const page = value("page");
  try {
    await renewMembers();
    document.body.dataset.page = page;
    applyAll();
    tell("members");
  } catch {
    // The next delta, within a second or two, tries again.
  }
  changing = false;
}

function receive(name, handle) {
  source.addEventListener(name, (event) => {
    heard();
    handle(JSON.parse(event.data));
  });
}

function heard() {
  lastStreamed = lastHeard = Date.now();
  stopPolling();
  show("live");
}

function lost() {
  source.close();
  failures++;
  if (!polling) show("reconnecting");
  if (failures >= FAILURES_BEFORE_POLLING) startPolling();
  const wait = Math.min(LONGEST_WAIT, 500 * 2 ** (failures - 1)) * (0.75 + Math.random() / 2);
  retry = setTimeout(connect, wait);
}

function startPolling() {
  polling ??= setInterval(poll, POLL_EVERY);
}

async function poll() {
  try {
    const answer = await fetch("events/state", { signal: AbortSignal.timeout(POLL_EVERY) });
    if (!answer.ok) return;
    const all = await answer.json();
    lastHeard = Date.now();
    show("polling");
    take(all);
  } catch {
    // The next attempt follows; "stale" tells meanwhile.
  }
}

function stopPolling() {
  clearInterval(polling);
  polling = undefined;
}

function watch() {
  if (!document.hidden && !polling && Date.now() - lastStreamed > QUIET_AFTER) {
    startPolling();
    poll();
  }
  if (Date.now() - lastHeard > STALE_AFTER) show("stale");
}

function show(next) {
  const age = Math.round((Date.now() - lastHeard) / 1000);
  const words = next === "stale" ? `stale, ${age} s old` : WORDS[next];
  const word = document.getElementById("stream-word");
  if (word.textContent !== words) word.textContent = words;
  if (state === next) return;
  state = next;
  document.getElementById("stream").dataset.state = next;
  const gone = document.getElementById("gone");
  gone.hidden = next !== "reconnecting" && next !== "stale";
  gone.querySelector("time").textContent = clock(lastHeard);
}
