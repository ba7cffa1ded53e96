// The page Keys works without this file. It keeps the copies up to date, and guards what the user has entered.
import { localTimes, renew } from "./part.js";
import { startTheme } from "./theme.js";

const RENEW_EVERY_MILLIS = 2_000;

/** No node can take a larger value. The dashboard would refuse the whole form, with the user's text. */
const MAX_FILE_BYTES = 7 * 2 ** 20;

startTheme();
localTimes(document);
setTimeout(renewCopies, RENEW_EVERY_MILLIS);
const editor = document.querySelector("form#editor");
if (editor) guard(editor);

async function renewCopies() {
  const { renew: address, seen } = document.body.dataset;
  try {
    if (!document.hidden) await renew(seen ? `${address}&${seen}` : address, "cluster-health", "key-copies");
    localTimes(document);
  } catch {
    document.querySelector(".health").dataset.level = "lost";
    document.querySelector(".lede").textContent = "The dashboard does not answer.";
  }
  setTimeout(renewCopies, RENEW_EVERY_MILLIS);
}

/** @param {HTMLFormElement} form */
function guard(form) {
  let unsaved = "unsaved" in form.dataset;
  form.addEventListener("input", () => (unsaved = true));
  form.addEventListener("submit", () => (unsaved = false));
  addEventListener("beforeunload", (event) => unsaved && event.preventDefault());
  form.elements.file.addEventListener("change", () => takeFile(form));
}

/**
 * Enters the type of the chosen file, so that the user sees it before saving.
 * @param {HTMLFormElement} form
 */
function takeFile({ elements: { file: input, type, value } }) {
  const [file] = input.files;
  input.setCustomValidity(file?.size > MAX_FILE_BYTES ? "This file is too large for a value." : "");
  if (value) value.readOnly = Boolean(file);
  if (file?.type && type.value.split(";")[0].trim() !== file.type) type.value = file.type;
}
