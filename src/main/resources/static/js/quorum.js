// Applies the page's choice of R, W and mode to Traffic and to Merge, and keeps it for the other pages of this tab.
import { PATIENCE } from "./part.js";
import { toast } from "./toast.js";

const STORAGE_NAME = "quorum";

/** The last request to the dashboard. The next one waits for it, so that the last choice arrives last. */
let sending = Promise.resolve();

const boxes = () => [...document.querySelectorAll("#quorum select")];

export function startQuorum() {
  restore();
  document.addEventListener("change", ({ target }) => {
    if (!target.matches("#quorum select")) return;
    remember();
    if (document.getElementById("traffic")) sending = sending.then(tellTraffic);
  });
  document.addEventListener("formdata", ({ target, formData }) => {
    if (target.matches("#traffic-form, .merge")) for (const box of boxes()) formData.set(box.name, box.value);
  });
}

async function tellTraffic() {
  try {
    const answer = await fetch("control/traffic/quorum", {
      method: "POST",
      body: new URLSearchParams(boxes().map((box) => [box.name, box.value])),
      headers: { Accept: "application/json" },
      signal: AbortSignal.timeout(PATIENCE),
    });
    if (!answer.ok) toast((await answer.json()).detail, false);
  } catch {
    toast("The dashboard does not answer, so Traffic keeps its setting.", false);
  }
}

function remember() {
  const unusual = boxes().filter((box) => !box.selectedOptions[0].dataset.usual);
  try {
    sessionStorage.setItem(STORAGE_NAME, new URLSearchParams(unusual.map((box) => [box.name, box.value])));
  } catch {
    // Without storage, the choice lasts as long as the page.
  }
}

function restore() {
  try {
    const kept = new URLSearchParams(sessionStorage.getItem(STORAGE_NAME) ?? "");
    for (const option of boxes().flatMap((box) => [...box.options])) {
      if (kept.has(option.parentElement.name, option.value)) option.selected = true;
    }
  } catch {
    // Without storage, the page begins with the default.
  }
}
