// Keeps the big screen up to date. Without this file it still works, by forms and reloads.
import { on } from "./bus.js";
import { startClicker } from "./clicker.js";
import { startConsole } from "./console.js";
import { startForms } from "./forms.js";
import { keyName } from "./key-names.js";
import { pressForNode, showHelp } from "./keyboard.js";
import { startQuorum } from "./quorum.js";
import { startRequests } from "./requests.js";
import { follow, followInstead } from "./stream.js";
import { startTheme } from "./theme.js";
import { startWalk } from "./walk.js";

/** The factors by which the letters of a box may shrink, so that long values stay whole. */
const SCALES = [1, 0.9, 0.8, 0.7, 0.6, 0.5, 0.4];

/** The newest answers shrink to fit; those before them give way instead. */
const MIN_ANSWERS = 3;

/** The classes that make the results of Traffic give way to the answers, in this order. */
const TRAFFIC_CUTS = ["without-earlier-rows", "without-failure", "without-table"];

/** The buttons and links that keys press, by their ids. */
const SHORTCUTS = { v: "whole-page", h: "heal", w: "traffic", t: "theme", o: "switch-ring", n: "next-step" };

/** Whether the console was used after the last choice for Traffic. What was used last gets the room. */
let consoleIsLast = false;

const showsRing = document.body.dataset.show === "ring";

startTheme();
startForms();
startConsole();
startQuorum();
startClicker();
if (showsRing) {
  startRequests();
  startWalk();
}
on("acted", followLastRequest);
on("redirected", ({ form, address }) => form.id === "console-form" && keepLastGet(address.searchParams));
document.getElementById("console-key").addEventListener("input", () => keepLastGet(new URLSearchParams()));
for (const news of ["snapshot", "delta"]) on(news, adjust);
document.getElementById("quorum").addEventListener("change", () => {
  consoleIsLast = false;
  fitAll();
});
document.addEventListener("keydown", press);
addEventListener("resize", fitAll);
document.fonts.ready.then(fitAll);
follow(screenQuery());

/** Returns the query for the fragments of this page. They keep the node that the console has now. */
function screenQuery() {
  const query = new URLSearchParams(location.search);
  query.set("page", "big-screen");
  query.set("node", document.getElementById("console-node").value);
  return query.toString();
}

/** @param {{ fragments?: object }} message */
function adjust({ fragments }) {
  if (!["headline", "nodes", "answers", "scenario-step", "scenario-answers", "traffic-results"].some((id) => id in (fragments ?? {}))) return;
  stayWithScenario();
  fitAll();
  announce();
}

/**
 * Removes a key from the address once the console has sent a request, so that the screen follows the console.
 * @param {HTMLFormElement} form
 */
function followLastRequest(form) {
  if (form.matches("#console-form, .merge, #traffic-form")) consoleIsLast = form.id !== "traffic-form";
  if (form.id === "console-form") {
    history.replaceState(null, "", location.pathname + (showsRing ? "?show=ring" : ""));
    document.getElementById("switch-ring").search = showsRing ? "" : "show=ring";
  }
  if (form.matches("#console-form, .merge")) followInstead(screenQuery()); // the answer does not wait for the next sample
}

/** Keeps a running scenario in the address, so that the screen shows its result too. */
function stayWithScenario() {
  const { run, state } = document.getElementById("scenario-step").dataset;
  const address = new URL(location.href);
  if (state !== "running" || address.searchParams.get("scenario") === run) return;
  address.searchParams.set("scenario", run);
  history.replaceState(null, "", address);
  followInstead(screenQuery());
}

/**
 * Offers the condition for the last Get of this tab. The stream cannot bring it, because all tabs share the answers.
 * @param {URLSearchParams} query the fields of the Get; without them, the offer is withdrawn
 */
function keepLastGet(query) {
  const { seenOf, seen, ifUnchanged } = document.getElementById("console-form").elements;
  seenOf.value = query.get("seenOf") ?? "";
  seen.value = query.get("seen") ?? "";
  ifUnchanged.checked &&= query.has("seenOf");
  document.getElementById("last-get").hidden = !query.has("seenOf");
  fitAll();
}

/** Tells screen readers the newest answer. */
function announce() {
  const text = document.querySelector("#answers [data-outcome]:last-child")?.textContent.replace(/\s+/g, " ") ?? "";
  const status = document.getElementById("last-answer");
  if (status.textContent !== text) status.textContent = text;
}

function fitAll() {
  const list = document.getElementById("answers");
  list.style.removeProperty("--scale");
  const column = list.parentElement;
  column.classList.remove(...TRAFFIC_CUTS);
  const reasons = [...list.querySelectorAll(".why")];
  for (const part of [...list.children, ...reasons]) part.hidden = false;
  for (const answer of [...list.children].slice(0, -MIN_ANSWERS)) answer.hidden = overflows(list);
  // The audience has already seen the earlier reasons, so they give way before the text has to shrink.
  for (const reason of reasons.slice(0, -1)) reason.hidden = overflows(list);
  if (consoleIsLast) {
    for (const cut of TRAFFIC_CUTS) column.classList.toggle(cut, overflows(list));
  } else if (document.getElementById("traffic-results").offsetHeight > 0) {
    for (const answer of [...list.children].slice(0, -1)) answer.hidden ||= overflows(list);
  }
  document.querySelectorAll("[data-fit]").forEach(shrink);
}

/** @param {HTMLElement} box */
function shrink(box) {
  for (const scale of SCALES) {
    box.style.setProperty("--scale", scale);
    if (!overflows(box)) return;
  }
}

/** @param {HTMLElement} box */
function overflows(box) {
  return box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth;
}

/** @param {KeyboardEvent} event */
function press(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog[open]")) return;
  const { target } = event;
  const key = keyName(event);
  if (key === "Enter" && target.id === "console-value" && !event.isComposing) {
    target.form.requestSubmit(target.form.querySelector("[value=put]"));
  } else if (target.matches("input:not([type=checkbox]), select")) {
    if (key === "Escape") target.blur();
    return;
  } else if (key === "k") {
    document.getElementById("console-key").focus();
  } else if (key in SHORTCUTS) {
    document.getElementById(SHORTCUTS[key])?.click();
  } else if (key === "?") {
    showHelp();
  } else if (!pressForNode(key)) {
    return;
  }
  event.preventDefault();
}
