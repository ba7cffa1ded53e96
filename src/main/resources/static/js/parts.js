// Keeps alive the parts that the stream does not bring.
import { fetchPart, localTimes } from "./part.js";

export function startParts() {
  localTimes(document);
  document.getElementById("figures-view").addEventListener("toggle", (event) => {
    if (event.target.open) fetchPart("parts/figures", "figures");
  });
}
