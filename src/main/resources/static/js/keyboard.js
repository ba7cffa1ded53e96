// Everything by keyboard; "?" shows the keys. Letters act only outside of fields and dialogs.
import { keyName } from "./key-names.js";

const JUMPS = { k: "console-key" };
const SECTIONS = { c: "#scenarios :is(button:enabled, a)", e: "#events" };
const ACTIONS = { x: ["kill"], s: ["pause", "resume"], r: ["restart"] };

export function startKeyboard() {
  const help = document.getElementById("help");
  help.hidden = false;
  help.addEventListener("click", showHelp);
  document.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return;
    if (event.key === "Escape" && isField(event.target)) event.target.blur();
    else if (!isField(event.target) && !document.querySelector("dialog[open]")) press(event);
  });
}

const isField = (element) =>
  element.matches("textarea, select, input:not([type=checkbox], [type=radio])");

export const showHelp = () => document.getElementById("keys-help").showModal();

function press(event) {
  const key = keyName(event);
  if (key === "Escape" && document.querySelector(":popover-open")) return; // The browser closes it.
  if (key === "?") showHelp();
  else if (key === "Escape" && document.getElementById("plan")) closePlan();
  else if (key === "Escape") document.getElementById("close-hints")?.click();
  else if (key === "h") document.getElementById("heal")?.click();
  else if (key === "a") document.getElementById("add-node")?.click();
  else if (key === "w") document.getElementById("traffic")?.click();
  else if (key === "d") document.activeElement.closest(".node")?.querySelector(".remove button:enabled")?.click();
  else if (key === "l") document.getElementById("show-key").click();
  else if (key === "c" && !document.getElementById("scenarios").offsetParent) document.querySelector("[data-nav=scenarios]").click();
  else if (key === "t") document.getElementById("theme").click();
  else if (key === "m") document.getElementById("everything").click();
  else if (key === "v") document.getElementById("big-screen").click();
  else if (key === "n") document.getElementById("next-step")?.click();
  else if (key === "p") document.getElementById("timeline-pause").click();
  else if (JUMPS[key]) focus(document.getElementById(JUMPS[key]));
  else if (SECTIONS[key]) focus(document.querySelector(SECTIONS[key]));
  else if (!pressForNode(key)) return;
  event.preventDefault();
}

// A digit goes to a node, and a letter acts on it. Returns whether the key has done anything.
export function pressForNode(key) {
  if (!/^[1-9]$/.test(key)) return Object.hasOwn(ACTIONS, key) && actOnNode(ACTIONS[key]);
  const nodes = [...document.querySelectorAll(".node")];
  focus(nodes.find((node) => node.dataset.number === key) ?? nodes[key - 1]);
  return true;
}

function closePlan() {
  document.querySelector("#plan [data-fetch=plan] button").click();
  document.getElementById("add-node")?.focus({ preventScroll: true });
}

function focus(element) {
  element?.focus();
  element?.scrollIntoView({ block: "nearest" });
}

function actOnNode(actions) {
  const card = document.activeElement.closest(".node");
  if (!card) return false;
  for (const action of actions) {
    const button = card.querySelector(`form[action$="/${action}"] button:enabled`);
    if (button) {
      button.form.requestSubmit(button);
      return true;
    }
  }
  return false;
}
