// Keeps the editor's fields in this tab from Save until the dashboard has answered. If the dashboard cannot be reached, the browser
// shows its own error page, and would come back to an editor without the text.

const NAME = "keys-draft";

/** The hidden fields are kept too, so that the next Save is still checked against the value from which the text began. */
const FIELDS = ["name", "fromFile", "value", "type", "expiry", "seconds", "ifUnchanged", "seen", "seenElsewhere", "expiresAt", "mapping", "shownType"];

/** @typedef {{ key: string | null, fields: Record<string, string | boolean> }} Draft */

/**
 * @param {HTMLFormElement} form the editor
 * @param {() => void} onRestored is called if the editor has got an unsaved text back
 */
export function keepDraft(form, onRestored) {
  const [navigation] = performance.getEntriesByType("navigation");
  const isAnswer = navigation?.redirectCount > 0 || "unsaved" in form.dataset;
  // A reload sends a form again. That can be an earlier form than the draft, so the texts have to match.
  const isSentAgain = navigation?.type === "reload" && stored()?.fields.value === fieldsOf(form).value;
  if (isAnswer && (navigation?.type === "navigate" || isSentAgain)) store(null);
  form.addEventListener("submit", () => store({ key: keyOf(form), fields: fieldsOf(form) }));
  addEventListener("pageshow", () => {
    const draft = stored();
    if (draft?.key !== keyOf(form)) return;
    store(null);
    restore(form, draft);
    onRestored();
  });
}

/** Removes a notice such as "Saved.", which is no longer true of the text in the editor. */
export function removeConfirmation() {
  document.querySelector("#key > .message[data-good=true]")?.remove();
}

/**
 * Returns the encoded key, or null for a new key. The rest of the form's address describes the list beside the editor.
 * @type {(form: HTMLFormElement) => string | null}
 */
const keyOf = (form) => new URL(form.action).search.match(/[?&]key=([^&]*)/)?.[1] ?? null;

/** @type {(field: HTMLInputElement) => "checked" | "value"} */
const stateOf = (field) => (field.type === "checkbox" ? "checked" : "value");

/** @type {(form: HTMLFormElement) => HTMLInputElement[]} */
const controlsOf = (form) => FIELDS.map((name) => form.elements.namedItem(name)).filter(Boolean);

/** @type {(form: HTMLFormElement) => Draft["fields"]} */
const fieldsOf = (form) => Object.fromEntries(controlsOf(form).map((field) => [field.name, field[stateOf(field)]]));

/**
 * @param {HTMLFormElement} form
 * @param {Draft} draft
 */
function restore(form, { fields }) {
  for (const field of controlsOf(form)) if (field.name in fields) field[stateOf(field)] = fields[field.name];
  removeConfirmation();
  document.getElementById("draft")?.remove();
  const note = Object.assign(document.createElement("p"), { id: "draft", className: "message", role: "alert" });
  note.textContent = "The dashboard has not confirmed your last Save, so the editor still has your text. Save it again.";
  form.before(note);
}

/** @returns {Draft | null} */
function stored() {
  try {
    return JSON.parse(sessionStorage.getItem(NAME));
  } catch {
    return null; // The browser refuses storage.
  }
}

/** @param {Draft | null} draft */
function store(draft) {
  try {
    sessionStorage.removeItem(NAME);
    if (draft) sessionStorage.setItem(NAME, JSON.stringify(draft));
  } catch {
    // The browser refuses storage, or it is full.
  }
}
