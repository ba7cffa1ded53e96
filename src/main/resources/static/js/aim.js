// Remembers the key that a visitor was aiming at when another key took its row, so that the press still chooses that key.
import { on } from "./bus.js";

/** Nobody notices a new key and decides for it faster than this. */
const REACTION_MILLIS = 700;

/** @typedef {{ lookup: string, encoded: string }} KeyLink the data of a link that chooses a key */

/** @type {(KeyLink | undefined)[]} the keys of the table, by row */
let shown = [];
/** @type {{ row: number, key: KeyLink, at: number } | undefined} */
let replaced;
let pressedAt = 0;

export function startAim() {
  noteRows();
  for (const news of ["snapshot", "delta"]) on(news, noteRows);
  for (const press of ["pointerdown", "keydown"]) document.addEventListener(press, () => (pressedAt = performance.now()));
}

function noteRows() {
  const before = shown;
  const links = [...document.getElementById("copies").rows].map((row) => row.querySelector("[data-lookup]"));
  shown = links.map((link) => (link ? { ...link.dataset } : undefined));
  for (const [row, link] of links.entries()) {
    if (link && before[row] && before[row].encoded !== shown[row].encoded && link.matches(":hover, :focus-visible")) {
      replaced = { row, key: before[row], at: performance.now() };
    }
  }
}

/**
 * Returns the key that the visitor saw on a link when they decided to press it.
 * @param {HTMLElement} link
 * @returns {KeyLink}
 */
export function aimedKey(link) {
  const sameRow = replaced && link.closest("#copies tr")?.sectionRowIndex === replaced.row;
  return sameRow && pressedAt - replaced.at < REACTION_MILLIS ? replaced.key : link.dataset;
}
