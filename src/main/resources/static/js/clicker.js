// Lets a presenter's clicker advance a running scenario.
const FORWARD = ["ArrowRight", "PageDown", " "];

export function startClicker() {
  document.addEventListener("keydown", (event) => {
    const next = document.getElementById("next-step");
    if (!next?.offsetParent || !FORWARD.includes(event.key) || hasOtherMeaning(event)) return;
    event.preventDefault();
    if (!event.repeat) next.click();
  });
}

/** @param {KeyboardEvent} event */
function hasOtherMeaning({ key, target, ctrlKey, metaKey, altKey, shiftKey }) {
  if (ctrlKey || metaKey || altKey || shiftKey || document.querySelector("dialog[open]")) return true;
  return target.matches(key === " " ? "input, textarea, select, summary, button:not(#next-step)" : "input:not([type=checkbox]), textarea, select, .scroll");
}
