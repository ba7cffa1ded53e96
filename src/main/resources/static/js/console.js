// Keeps the console of a page from asking a node that has stopped, and from showing the answer for another key.
import { value } from "./bind.js";
import { on } from "./bus.js";

const STOPPED = ["down", "paused", "unknown"];

export function startConsole() {
  for (const news of ["snapshot", "delta"]) on(news, ({ values }) => leaveStoppedNode(values));
  document.getElementById("console-key").addEventListener("input", dropOtherAnswer);
}

/**
 * Chooses another node when the chosen one stops. A visitor can still choose a node that has stopped.
 * @param {Record<string, string>} changes
 */
function leaveStoppedNode(changes) {
  const select = document.getElementById("console-node");
  if (!STOPPED.includes(changes[`${select.value}.condition`])) return;
  const running = [...select.options].find((option) => !STOPPED.includes(value(`${option.value}.condition`)));
  if (running) select.value = running.value;
}

/** Removes the answer below the console unless it is about the key in the field. */
export function dropOtherAnswer() {
  const answer = document.querySelector("#console-result .outcome");
  if (answer?.dataset.key !== document.getElementById("console-key").value) answer?.remove();
}
