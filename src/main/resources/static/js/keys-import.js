// Import works without this file. It sends a large file in parts, and renews the preview while the file is checked, and when a choice changes.
import { renew } from "./part.js";

/** Small enough for the dashboard's memory, and for the limits of usual proxies. */
const PART_BYTES = 1_000_000;
const PAUSE_IN_TYPING_MILLIS = 300;

const choose = document.querySelector("form#choose");
const choices = document.querySelector("form#choices");
if (choose) sendInParts(choose);
if (choices) followChoices(choices);

/** @param {HTMLFormElement} form */
function sendInParts(form) {
  const input = form.querySelector("#import-file");
  const problem = form.querySelector(".message");
  const progress = form.querySelector("progress");
  input.addEventListener("change", () => form.requestSubmit());
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (!progress.hidden) return;
    problem.hidden = true;
    progress.hidden = false;
    try {
      const query = new URLSearchParams({ upload: await upload(input.files[0], Number(form.dataset.maxBytes), progress) });
      if (form.elements.prefix) query.set("prefix", form.elements.prefix.value);
      location.assign(`keys?import&${query}`);
    } catch (error) {
      problem.textContent = error instanceof TypeError ? "The file could not be sent to the dashboard." : error.message;
      problem.hidden = false;
    }
    progress.hidden = true;
  });
}

/**
 * @param {File} file
 * @param {number} maxBytes
 * @param {HTMLProgressElement} progress
 * @returns {Promise<string>} the id under which the dashboard keeps the file
 */
async function upload(file, maxBytes, progress) {
  if (file.size > maxBytes) throw new Error("This file is too large. Compress it with gzip, or use the command import.");
  let id = "";
  for (let offset = 0; offset < file.size || !id; offset += PART_BYTES) {
    progress.value = offset / (file.size + 1);
    const body = new FormData();
    body.set("file", file.slice(offset, offset + PART_BYTES), file.name.replaceAll("\\", "_"));
    body.set("upload", id);
    body.set("offset", String(offset));
    const answer = await fetch("keys/upload", { method: "POST", body, headers: { Accept: "application/json" } });
    const result = await answer.json().catch(() => ({}));
    if (!answer.ok) throw new Error(result.detail ?? `The upload has failed with status ${answer.status}.`);
    id = result.upload;
  }
  return id;
}

/** @param {HTMLFormElement} form */
function followChoices(form) {
  let timer;
  let renamed = false; // a choice has changed the names of the fields, so the page suggests the key anew
  let renewal = Promise.resolve();
  const show = async () => {
    const query = new URLSearchParams(new FormData(form));
    query.delete("shown");
    query.delete("shownPrefix");
    const suggestsKey = renamed;
    renamed = false;
    if (suggestsKey) for (const name of ["field", "key-number"]) query.delete(name);
    const awaitsKey = !query.get("field") && !query.has("key-number");
    try {
      await renew(`keys?import&${query}`, "file-kind", "key-fields", "preview");
      for (const field of form.querySelectorAll("[name=field]")) {
        if (suggestsKey || (awaitsKey && !field.value)) field.value = field.querySelector("[selected]")?.value ?? "";
      }
      history.replaceState(null, "", `keys?import&${query}`);
    } catch {
      // Import then shows the preview again before it stores anything.
    }
    if (document.querySelector("#checking")) showSoon();
  };
  const showSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(() => (renewal = renewal.then(show)), PAUSE_IN_TYPING_MILLIS);
  };
  form.addEventListener("input", ({ target }) => {
    renamed ||= "renames" in target.dataset;
    showSoon();
  });
  form.addEventListener("submit", () => clearTimeout(timer));
  if (document.querySelector("#checking")) showSoon();
}
