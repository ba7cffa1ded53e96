// Puts HTML from the dashboard into the page. What is the same stays as it is, with its focus, its selection, and what was typed.
import { Idiomorph } from "../vendor/idiomorph/idiomorph.esm.js";

/** Visitors and scripts set these attributes, so the dashboard's HTML lacks them. */
const OWN_ATTRIBUTES = ["open", "aria-disabled", "data-on", "data-at"];

/** The attributes of fields whose current state the library would overwrite, and the properties that hold their defaults. */
const DEFAULTS = { value: "defaultValue", checked: "defaultChecked", selected: "defaultSelected" };

const callbacks = {
  /** @type {(shown: Node, wanted: Node) => boolean} */
  beforeNodeMorphed(shown, wanted) {
    if (shown.dataset?.keep !== undefined || shown.isEqualNode(wanted)) return false;
    for (const name of Object.values(DEFAULTS)) if (name in shown && shown[name] !== wanted[name]) shown[name] = wanted[name];
    return true;
  },

  /** @type {(name: string, element: Element, change: "update" | "remove") => boolean} */
  beforeAttributeUpdated(name, element, change) {
    if (change === "remove" && OWN_ATTRIBUTES.includes(name)) return false;
    // A button that can no longer be pressed must not take the focus with it.
    if (name === "disabled" && change === "update" && element === document.activeElement) element.closest("[tabindex]")?.focus();
    return !(Object.hasOwn(DEFAULTS, name) && DEFAULTS[name] in element);
  },
};

/**
 * Parses HTML as if it stood beside an element, so that parts of tables and of pictures are read as such.
 * @param {Element} element
 * @param {string} html
 * @returns {DocumentFragment}
 */
export function parseBeside(element, html) {
  const range = document.createRange();
  range.selectNode(element);
  return range.createContextualFragment(html);
}

/** @type {(shown: Element, wanted: Element) => void} */
export const merge = (shown, wanted) => Idiomorph.morph(shown, wanted, { callbacks });

/** @type {(shown: Element, wanted: ParentNode) => void} */
export const mergeChildren = (shown, wanted) => Idiomorph.morph(shown, [...wanted.childNodes], { callbacks, morphStyle: "innerHTML" });
