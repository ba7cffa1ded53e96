// The pointer on a node of the ring dims the others, as long as all is quiet.
import { on } from "./bus.js";
import { fetchPart } from "./part.js";

export function startRing() {
  document.addEventListener("pointerover", ({ target }) => light(target.closest?.(".ring [data-node]")));
  on("part", (part) => part === "plan-result" && showPlan());
  on("members", dropPlan);
}

function light(element) {
  const ring = document.getElementById("ring");
  const node = element?.dataset.node;
  if (node) ring.dataset.focus = node;
  else delete ring.dataset.focus;
  for (const part of ring.querySelectorAll(".arcs, .disc")) {
    part.toggleAttribute("data-on", part.dataset.node === node);
  }
}

// The arcs that would change hands are marked; whoever asked goes on where it is told.
function showPlan() {
  const plan = document.getElementById("plan");
  markPlan();
  plan?.focus({ preventScroll: true });
  plan?.scrollIntoView({ block: "nearest" });
}

// It was made for the ring before.
async function dropPlan() {
  try {
    if (document.getElementById("plan")) await fetchPart("plan", "plan-result");
  } catch {
    // The stream tells that the dashboard is gone.
  }
  markPlan();
}

function markPlan() {
  const arcs = document.getElementById("plan")?.dataset.arcs ?? "0 360";
  document.getElementById("plan-mark").setAttribute("stroke-dasharray", arcs);
}
