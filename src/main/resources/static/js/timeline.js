// The list of events: newest first, filtered by kind, halted while somebody reads.
import { on } from "./bus.js";
import { clock } from "./part.js";

const SHOWN = 300;
const hidden = new Set();
let list;
let paused = false;
let held; // the whole list, if it came while halted
let missed = [];

export function startTimeline() {
  list = document.getElementById("events");
  document.getElementById("timeline-tools").hidden = false;
  for (const box of document.querySelectorAll("#timeline-tools [data-category]")) {
    box.addEventListener("change", () => filter(box));
  }
  document.getElementById("timeline-pause").addEventListener("click", toggle);
  on("snapshot", (all) => (paused ? hold(all.timeline) : rebuild(all.timeline)));
  on("timeline", (event) => (paused ? missed.push(event) : add(event)));
}

function hold(events) {
  held = events;
  missed = [];
}

function rebuild(events) {
  list.replaceChildren(...events.slice(0, SHOWN).map(line));
  showEmpty();
}

// An event that is told again has grown; others may come late.
function add(event) {
  list.querySelector(`[data-id="${event.id}"]`)?.remove();
  const older = [...list.children].find((item) => (item.dataset.at - event.atMillis || item.dataset.id - event.id) < 0);
  if (older) older.before(line(event));
  else list.append(line(event));
  while (list.children.length > SHOWN) list.lastElementChild.remove();
  showEmpty();
}

function line(event) {
  const item = document.createElement("li");
  item.dataset.id = event.id;
  item.dataset.at = event.atMillis;
  item.dataset.category = event.category;
  item.hidden = hidden.has(event.category);
  const time = document.createElement("time");
  time.textContent = clock(event.atMillis);
  item.append(time, " ", text("b", event.node), " ", text("span", event.text, "text"));
  if (event.times > 1) item.append(" ", text("small", `×${event.times}`));
  return item;
}

function text(tag, words, name) {
  const element = document.createElement(tag);
  element.textContent = words;
  if (name) element.className = name;
  return element;
}

function filter(box) {
  if (box.checked) hidden.delete(box.value);
  else hidden.add(box.value);
  for (const item of list.children) item.hidden = hidden.has(item.dataset.category);
}

function toggle(event) {
  paused = !paused;
  event.currentTarget.setAttribute("aria-pressed", paused);
  event.currentTarget.textContent = paused ? "Continue" : "Pause";
  if (!paused) {
    if (held) rebuild(held);
    missed.forEach(add);
    hold(undefined);
  }
}

function showEmpty() {
  document.getElementById("timeline-empty").hidden = list.children.length > 0;
}
