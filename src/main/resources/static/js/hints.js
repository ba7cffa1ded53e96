// Opens and closes the list of the hints that one node keeps for another. The stream brings its rows.
import { on } from "./bus.js";
import { followAlso } from "./stream.js";

/** Whether the visitor has opened or closed the list, and the page does not show that yet. */
let awaited = false;

export function startHints() {
  follow(new URLSearchParams(location.search));
  document.addEventListener("submit", (event) => {
    if (!event.target.matches("[data-hints]")) return;
    event.preventDefault();
    awaited = follow(new FormData(event.target));
    if (!awaited) moveFocus();
  });
  for (const news of ["snapshot", "delta"]) on(news, ({ fragments }) => awaited && fragments?.["hints-result"] && moveFocus());
}

/**
 * @param {URLSearchParams | FormData} fields without a keeper, they close the list
 * @returns {boolean} whether they name another list than the open one
 */
function follow(fields) {
  return followAlso({ keeper: fields.get("keeper"), target: fields.get("target"), from: fields.get("from") });
}

function moveFocus() {
  awaited = false;
  const list = document.getElementById("hint-list");
  (list ?? document.getElementById("main")).focus({ preventScroll: true });
  list?.scrollIntoView({ block: "nearest" });
}
