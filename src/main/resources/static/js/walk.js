// Lets the key on the large ring walk clockwise over the stripes, and from each owner's stripe to that node.
import { on } from "./bus.js";
import { move } from "./requests.js";

const MAX_STEP_MILLIS = 700;
const MAX_WALK_MILLIS = 5_000;
/** Under many writes the followed key changes with each sample, and nobody could follow its walks. */
const MIN_PAUSE_MILLIS = MAX_WALK_MILLIS;

/** @type {string | undefined} */
let walkedKey;
let walkedAt = -Infinity;

export function startWalk() {
  document.getElementById("ring").addEventListener("click", walk);
  for (const news of ["snapshot", "delta"]) on(news, walkNewKey);
}

function walkNewKey() {
  const key = document.getElementById("ring-key").dataset.drawn;
  if (key !== walkedKey && performance.now() - walkedAt > MIN_PAUSE_MILLIS) walk();
}

function walk() {
  walkedKey = document.getElementById("ring-key").dataset.drawn;
  walkedAt = performance.now();
  if (matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  const stripes = [...document.querySelectorAll("#walk li")];
  const step = Math.min(MAX_STEP_MILLIS, MAX_WALK_MILLIS / stripes.length);
  const way = document.querySelector("#key-mark .way");
  way.animate({ strokeDasharray: ["0 360", way.getAttribute("stroke-dasharray")] }, step * stripes.length);
  const from = document.querySelector("#key-mark .leader").getPointAtLength(0);
  for (const [i, stripe] of stripes.entries()) {
    const { owner } = stripe.dataset;
    appear(stripe, i * step);
    if (!owner) continue;
    move({ from, to: owner, cause: "walk", label: document.querySelector("#key-mark .key-name").textContent }, i * step);
    appear(document.querySelector(`.held[data-node="${CSS.escape(owner)}"] .order`), (i + 2) * step);
  }
}

/**
 * @param {Element | null} element
 * @param {number} delay in milliseconds
 */
function appear(element, delay) {
  element?.animate({ opacity: [0.12, 1] }, { duration: 250, delay, fill: "backwards" });
}
