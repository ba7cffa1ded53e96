// Fetches parts of the page that the server has rendered, and puts into place what is new of them.
import { tell } from "./bus.js";
import { merge, mergeChildren, parseBeside } from "./merge.js";
import { ASK_FIRST } from "./question.js";
import { toast } from "./toast.js";

export const PATIENCE = 30_000;

const lastRequests = new Map();

export async function fetchPart(url, place, options = {}) {
  const request = Symbol();
  lastRequests.set(place, request);
  const answer = await fetch(url, {
    ...options,
    headers: { Accept: "text/html", "X-Fragment": "true", [ASK_FIRST]: "true" },
    signal: AbortSignal.timeout(PATIENCE),
  });
  const text = await answer.text();
  if (answer.headers.has(ASK_FIRST)) return text;
  if (!answer.ok) {
    toast(sentence(text) ?? `Status ${answer.status}`, false);
    return;
  }
  if (lastRequests.get(place) !== request) return; // a later request for this place is under way, or answered
  const template = document.createElement("template");
  template.innerHTML = text;
  localTimes(template.content);
  const element = document.getElementById(place);
  mergeChildren(element, template.content);
  tell("part", place);
}

// Takes these parts from a page as the server renders it now.
export async function renew(url, ...places) {
  const answer = await fetch(url, { signal: AbortSignal.timeout(PATIENCE) });
  if (!answer.ok) throw new Error(`Status ${answer.status}`);
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  tell("fetched", page);
  for (const place of places) {
    if (page.getElementById(place)) mergeChildren(document.getElementById(place), page.getElementById(place));
  }
}

// Shows the fragments of one sample, in one step.
export function showFragments(fragments) {
  for (const [id, html] of Object.entries(fragments ?? {})) {
    const shown = document.getElementById(id);
    const wanted = shown && parseBeside(shown, html);
    if (!wanted?.firstElementChild) continue;
    localTimes(wanted);
    tell("fetched", wanted);
    merge(shown, wanted.firstElementChild);
  }
}

// The server may live in another time zone than the browser.
export const clock = (millis) => new Date(millis).toLocaleTimeString("en-GB");

export function localTimes(root) {
  for (const time of root.querySelectorAll("time[data-at]")) time.textContent = clock(+time.dataset.at);
}

function sentence(text) {
  try {
    return JSON.parse(text).detail;
  } catch {
    return undefined;
  }
}
