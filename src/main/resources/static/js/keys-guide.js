// The guide on the page Keys works without this file. It ticks off the steps, and begins again when a node is killed after the last one.
import { on } from "./bus.js";
import { keep, recall } from "./storage.js";

const STEPS = ["kill", "write", "restart"];

const guide = document.getElementById("guide");

/** The number of steps that are done. The button loads the page again, so the browser keeps it. */
let done = Number(recall("guide-steps"));

if (guide) {
  guide.addEventListener("submit", () => keep("guide-job", guide.elements.start.value));
  for (const news of ["snapshot", "delta"]) on(news, follow);
}

/** @type {(node: string) => HTMLElement | null} */
const headOf = (node) => document.getElementById(`node-${node}`);

function follow() {
  const nodes = [...document.querySelectorAll(".node")].map((column) => column.dataset.node);
  const killed = nodes.find((id) => headOf(id).dataset.condition === "down");
  const allUp = nodes.every((id) => headOf(id).querySelector(".state b").textContent === "up") && document.querySelector(".health").dataset.level === "ok";
  if (killed && done % STEPS.length === 0) {
    done = 1;
    keep("guide-job", null);
  } else if (done === 1 && document.getElementById(`job-${recall("guide-job")}`)?.dataset.good === "true") {
    done = 2;
  } else if (allUp) {
    done = done < 2 ? 0 : STEPS.length;
  }
  keep("guide-steps", String(done));
  if (killed && headOf(recall("guide-node"))?.dataset.condition !== "down") keep("guide-node", killed);
  guide.querySelector("[data-killed]").textContent = (done > 0 && (recall("guide-node") ?? killed)) || nodes[1];
  guide.dataset.next = STEPS[done] ?? "";
  guide.querySelectorAll("li").forEach((step, i) => step.toggleAttribute("data-done", i < done));
}
