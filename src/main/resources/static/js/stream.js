// One event stream per tab that is seen, since a browser opens only six connections to one host for all of its tabs.
// Reconnects with growing waits; polls while that fails, or while a proxy holds the stream back; says how fresh the page is.
import { tell } from "./bus.js";
import { clock, showFragments } from "./part.js";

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
let query;
const extras = new URLSearchParams();
let mayReload;
let events = []; // they are shown with the next sample
let pendingDeltas = []; // they are shown when a later delta brings the fragments
let polledSinceConnect = false;

// Asks for the fragments of this query at once, and from then on.
export function followInstead(other) {
  query = other;
  if (polling) poll();
  if (!document.hidden) connect();
}

// Sets fields of the query that outlast followInstead(); null removes one. Returns whether the query has changed.
export function followAlso(fields) {
  const before = extras.toString();
  for (const [name, value] of Object.entries(fields)) value === null ? extras.delete(name) : extras.set(name, value);
  const changed = extras.toString() !== before;
  if (changed && query) followInstead(query);
  return changed;
}

const wholeQuery = () => [query, extras.toString()].filter(Boolean).join("&");

// The query names the page and what it shows. With "reloads" false, the page never reloads.
export function follow(first, { reloads = true } = {}) {
  query = first;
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
  polledSinceConnect = false;
  source = new EventSource(`events?${wholeQuery()}`);
  receive("snapshot", (all) => {
    failures = 0;
    take(all);
  });
  receive("delta", takeDelta);
  receive("timeline", (event) => events.push(event));
  source.onerror = lost;
}

function takeDelta(delta) {
  pendingDeltas.push({ delta, events: delta.sample ? events.splice(0) : [] });
  if (!delta.fragments) return;
  showFragments(delta.fragments);
  for (const pending of pendingDeltas.splice(0)) {
    for (const event of pending.events) tell("timeline", event);
    tell("delta", pending.delta);
    noteMembers(pending.delta.page);
  }
}

// A dashboard that was started with another nodes.json has another page.
function take(all) {
  events = [];
  pendingDeltas = [];
  showFragments(all.fragments);
  const { page, started } = document.body.dataset;
  document.body.dataset.started = all.started;
  if (mayReload && all.started !== started && all.page !== page) location.reload();
  tell("snapshot", all);
  noteMembers(all.page);
}

function noteMembers(page) {
  if (!page || page === document.body.dataset.page) return;
  document.body.dataset.page = page;
  tell("members");
}

function receive(name, handle) {
  source.addEventListener(name, (event) => {
    // The message may be older than the poll. A new stream begins with a newer snapshot.
    if (polledSinceConnect) return connect();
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
  const asked = wholeQuery();
  try {
    const answer = await fetch(`events/state?${asked}`, { signal: AbortSignal.timeout(POLL_EVERY) });
    if (!answer.ok) return;
    const all = await answer.json();
    if (!polling || asked !== wholeQuery()) return;
    polledSinceConnect = true;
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
