// The page Keys works without this file. It keeps the page up to date, and guards what the user has entered.
import { on } from "./bus.js";
import { startForms } from "./forms.js";
import { keepDraft, removeConfirmation } from "./keys-draft.js";
import { clock, renew } from "./part.js";
import { follow } from "./stream.js";
import { startTheme } from "./theme.js";

const RENEW_JOB_EVERY_MILLIS = 400;

/** No node can take a larger value. The dashboard would refuse the whole form, with the user's text. */
const MAX_FILE_BYTES = 7 * 2 ** 20;

const { list, seen } = document.body.dataset;

startTheme();
startForms();
localMoments(document);
on("fetched", localMoments);
on("acted", (form) => form.closest(".job") && removeResult(form.closest(".job")));
followJob();
follow(list ? `${list.slice(1)}&page=keys&list=true&${seen ?? ""}` : "page=keys", { reloads: false }); // a reload would lose the editor's text
showOpenRow();
const editor = document.querySelector("form#editor");
if (editor) guard(editor);

/**
 * Replaces each time in UTC by the browser's own.
 * @param {ParentNode} page
 */
function localMoments(page) {
  for (const time of page.querySelectorAll("time[data-moment]")) {
    const millis = Number(time.dataset.moment);
    const date = "date" in time.dataset ? `${new Date(millis).toLocaleDateString("sv")} ` : "";
    time.textContent = date + clock(millis);
  }
}

/** @param {HTMLElement} result */
function removeResult(result) {
  result.remove();
  document.getElementById("key-list").focus({ preventScroll: true });
}

function followJob() {
  if (!document.querySelector("#running")) return;
  setTimeout(() => renew(location.href, "job").then(followJob, followJob), RENEW_JOB_EVERY_MILLIS);
}

function showOpenRow() {
  const row = document.querySelector(".rows [aria-current]");
  if (!row) return;
  const rows = row.closest(".rows");
  const { top, bottom } = rows.getBoundingClientRect();
  const place = row.getBoundingClientRect();
  if (place.bottom > bottom) rows.scrollTop += place.top - (top + bottom) / 2;
}

/** @param {HTMLFormElement} form */
function guard(form) {
  let unsaved = "unsaved" in form.dataset;
  /** Whether the browser is about to leave the page in order to send the form. */
  let submitting = false;
  form.addEventListener("input", () => {
    unsaved = true;
    removeConfirmation();
  });
  form.addEventListener("submit", () => {
    unsaved = false;
    submitting = true;
    lock(form, true);
  });
  // The editor is in use again if the user stops the request, or comes back to this page.
  window.navigation?.addEventListener("navigateerror", () => {
    unsaved ||= form.inert;
    lock(form, false);
  });
  addEventListener("pageshow", ({ persisted }) => persisted && lock(form, false));
  keepDraft(form, () => (unsaved = true));
  addEventListener("beforeunload", (event) => {
    // Until the dashboard has answered a Save, only this tab has the text.
    if (unsaved || (form.inert && !submitting)) event.preventDefault();
    submitting = false;
  });
  // A download in this tab would count as leaving the page.
  document.addEventListener("click", ({ target }) => target.closest(".download, #export")?.setAttribute("target", unsaved ? "_blank" : ""));
  followFile(form);
  const name = form.querySelector("#key-name");
  name?.focus();
  name?.setSelectionRange(name.value.length, name.value.length);
}

/**
 * The answer to Save replaces the page, so the editor takes no input while it waits for that answer.
 * @param {HTMLFormElement} form
 * @param {boolean} saving
 */
function lock(form, saving) {
  form.inert = saving;
  document.getElementById("saving").textContent = saving ? "Saving…" : "";
}

/**
 * A browser does not escape a backslash at the end of a file name, so the form could not be parsed.
 * @param {HTMLInputElement} input
 * @param {File} file
 */
function rename(input, file) {
  const renamed = new DataTransfer();
  renamed.items.add(new File([file], `${file.name}_`, { type: file.type }));
  input.files = renamed.files;
}

/**
 * Enters the type of a chosen file, so that the user sees it before saving. A type that the user has entered stays.
 * @param {HTMLFormElement} form
 */
function followFile({ elements: { fromFile, file: input, keptFile, type, shownType } }) {
  let suggested = shownType.value;
  // After a refused upload, the form has come back with the type of the file.
  const ofValue = keptFile ? keptFile.dataset.typeOfText ?? "" : suggested;
  const update = () => {
    input.disabled = !fromFile.checked;
    const [file] = fromFile.checked ? input.files : [];
    if (file?.name.endsWith("\\")) rename(input, file);
    input.setCustomValidity(file?.size > MAX_FILE_BYTES ? "This file is too large for a value." : "");
    if (keptFile) keptFile.parentElement.hidden = Boolean(file);
    const shown = fromFile.checked && (file ?? keptFile?.dataset);
    const next = shown ? shown.type || "application/octet-stream" : ofValue;
    if (type.value === suggested) type.value = next;
    suggested = shownType.value = next;
  };
  input.addEventListener("change", update);
  fromFile.addEventListener("change", update);
}
