// Keeps alive what the server renders: scenarios when they change, lookups and lists as long as they are seen.
import { on } from "./bus.js";
import { fetchPart, localTimes } from "./part.js";

const EVERY = 300;
const REFRESH_EVERY = 2_000;
const versions = new Map();
let waiting;
let latest;
let refreshing = false;
let refreshed = 0;
let started = false;

export function startParts() {
  localTimes(document);
  on("changed", ({ part, version }) => changed(part, version));
  on("snapshot", ({ parts }) => catchUp(parts));
  on("delta", refresh);
  on("snapshot", refresh);
  on("part", (place) => place === "console-result" && awaitLateAnswers());
  on("part", (place) => place === "scenarios-part" && followSteps());
  document.addEventListener("submit", ({ target }) => (started = target.matches(".scenario-list")));
  document.addEventListener("click", choose);
  document.getElementById("figures-view").addEventListener("toggle", (event) => {
    if (event.target.open) fetchPart("parts/figures", "figures");
  });
}

const scenario = (name) => fetchPart(`parts/scenario/${name}`, "scenarios-part");

// Scenarios tell each fact that they find; the page looks a few times a second.
function changed(part, version, wait = EVERY) {
  latest = { part, version };
  waiting ??= setTimeout(async () => {
    const { part, version } = latest;
    waiting = undefined;
    try {
      await scenario(part.replace("scenario/", ""));
      versions.set(part, version);
    } catch {
      changed(part, version, REFRESH_EVERY);
    }
  }, wait);
}

// What changed while the page was not told. A dashboard that was started afresh knows of no change at all.
function catchUp(parts) {
  for (const part of new Set([...versions.keys(), ...Object.keys(parts)])) {
    if (versions.get(part) !== parts[part]) changed(part, parts[part]);
  }
}

// The report of a running scenario shows its last step, and that of a finished one its verdict.
function followSteps() {
  const report = document.querySelector(".report");
  const running = report.dataset.state === "running";
  report.scrollTop = running ? report.scrollHeight : 0;
  if (!running) return;
  document.body.dataset.view = "scenarios";
  if (started) report.focus({ preventScroll: true }); // the button that started it is hidden now
  started = false;
}

function choose(event) {
  const link = event.target.closest("[data-scenario]");
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  scenario(link.dataset.scenario);
}

async function refresh() {
  if (refreshing || Date.now() - refreshed < REFRESH_EVERY) return;
  refreshing = true;
  try {
    for (const part of document.querySelectorAll("[data-refresh]")) {
      const place = part.parentElement;
      if (!isSeen(place) || place.ariaBusy) continue;
      place.setAttribute("aria-live", "off"); // nobody asked for it just now
      await fetchPart(part.dataset.refresh, place.id);
    }
  } catch {
    // The stream tells that the dashboard is gone.
  } finally {
    refreshing = false;
    refreshed = Date.now();
  }
}

function isSeen(element) {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

// A replica that had not answered when the request was answered has, once it tells what it holds.
async function awaitLateAnswers(attempt = 1) {
  const place = document.getElementById("console-result");
  const table = place.querySelector(".answers");
  const late = () => table?.isConnected && place.querySelector("[data-answer=pending]");
  if (!late() || attempt > 6) return;
  await new Promise((done) => setTimeout(done, 250 * 2 ** attempt));
  if (!late()) return;
  const key = new URLSearchParams({ key: table.dataset.key, keyEncoded: table.dataset.encoded });
  const answer = await fetch(`lookup?${key}`).catch(() => undefined);
  const told = new DOMParser().parseFromString((await answer?.text()) ?? "", "text/html");
  for (const word of place.querySelectorAll("[data-answer=pending]")) {
    const node = CSS.escape(word.closest("tr").dataset.node);
    if (!told.querySelector(`tr[data-node="${node}"] [data-answer=newest]`)) continue;
    word.dataset.answer = "ack";
    word.textContent = "answered";
    word.nextElementSibling.textContent = "later";
  }
  awaitLateAnswers(attempt + 1);
}
