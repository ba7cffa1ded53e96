// Keeps the console of a page from asking a node that has stopped, and from showing the answer for another key.
import { on } from "./bus.js";
import { followAlso } from "./stream.js";

const STOPPED = ["down", "paused", "unknown"];

/** @type {string[]} */
let stoppedBefore = [];

export function startConsole() {
  for (const news of ["snapshot", "delta"]) on(news, leaveStoppedNode);
  document.getElementById("console-key").addEventListener("input", () => {
    document.getElementById("console-filled").value = "";
    dropOtherAnswer();
  });
  on("part", (place) => place === "console-result" && showAnswer());
  on("part", (place) => place === "console-result" && followLateAnswers());
}

/** Makes the stream bring the answers of the replicas, if one of them had not answered yet. */
function followLateAnswers() {
  const answers = document.getElementById("replica-answers");
  if (answers) followAlso({ answer: answers.dataset.answerId });
}

/** Scrolls just enough to show the answer, unless the visitor has scrolled away from the console. */
function showAnswer() {
  const { top, bottom } = document.getElementById("console-form").getBoundingClientRect();
  if (bottom < 0 || top > innerHeight) return;
  const result = document.getElementById("console-result");
  result.querySelector("#last-get")?.scrollIntoView({ block: "nearest" });
  (result.querySelector(".value") ?? result.querySelector(".headline"))?.scrollIntoView({ block: "nearest" });
}

/** Chooses another node when the chosen one stops. A visitor can still choose a node that has stopped. */
function leaveStoppedNode() {
  const select = document.getElementById("console-node");
  const nodes = [...select.options].map((option) => option.value);
  const stopped = nodes.filter((node) => STOPPED.includes(document.getElementById(`node-${node}`)?.dataset.condition));
  const running = nodes.find((node) => !stopped.includes(node));
  if (running && stopped.includes(select.value) && !stoppedBefore.includes(select.value)) select.value = running;
  stoppedBefore = stopped;
}

/** Removes the answer below the console unless it is about the key in the field. */
export function dropOtherAnswer() {
  const answer = document.querySelector("#console-result .outcome");
  if (answer?.dataset.key !== document.getElementById("console-key").value) answer?.remove();
}
