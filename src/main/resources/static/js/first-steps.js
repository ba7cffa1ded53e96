// Ticks off the first steps of a new visitor, and shows all controls to those who want them.
import { on } from "./bus.js";
import { keep, recall } from "./storage.js";

const STEPS = ["traffic", "kill", "restart", "fallback", "import"];
const done = new Set(recall("first-steps")?.split(" "));

export function startFirstSteps() {
  rememberEverything();
  document.addEventListener("submit", ({ submitter }) => {
    if (submitter?.id === "start-traffic") document.getElementById("traffic").focus(); // this button disappears
  });
  const steps = document.getElementById("first-steps");
  if (!steps) return;
  const close = document.getElementById("close-steps");
  close.hidden = false;
  close.addEventListener("click", () => {
    finish("closed");
    document.getElementById("main").focus({ preventScroll: true });
    show(steps);
  });
  document.getElementById("step-import").addEventListener("click", () => finish("import"));
  show(steps);
  for (const news of ["snapshot", "delta"]) on(news, () => follow(steps));
}

function rememberEverything() {
  const everything = document.getElementById("everything");
  if (recall("everything")) everything.checked = true;
  everything.addEventListener("change", () => keep("everything", everything.checked ? "shown" : null));
}

// A step counts however it was done: by its button, a key, or a signal from a terminal.
function follow(steps) {
  const conditions = [...document.querySelectorAll(".node")].map((card) => card.dataset.condition);
  if (document.getElementById("traffic").ariaChecked === "true") finish("traffic");
  if (document.getElementById("story")?.dataset.run === "handoff") finish("fallback");
  const killed = document.querySelector('.node[data-condition="down"]')?.dataset.node;
  if (killed && !done.has("kill")) keep("first-killed", killed);
  if (killed) finish("kill");
  else if (done.has("kill") && conditions.every((condition) => condition === "up")) finish("restart");
  show(steps);
}

function finish(step) {
  if (done.has(step)) return;
  done.add(step);
  keep("first-steps", [...done].join(" "));
}

function show(steps) {
  if (recall("first-killed")) steps.querySelector("[data-killed]").textContent = recall("first-killed");
  steps.dataset.next = STEPS.find((step) => !done.has(step)) ?? "";
  steps.hidden = done.has("closed") || !steps.dataset.next;
  for (const item of steps.querySelectorAll("li")) item.toggleAttribute("data-done", done.has(item.dataset.step));
}
