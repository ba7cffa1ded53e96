// Sends forms without leaving the page. data-act: a control; data-part: fetches a part of the page into place.
import { tell } from "./bus.js";
import { fetchPart, PATIENCE } from "./part.js";
import { agreed, ASK_FIRST } from "./question.js";
import { toast, whileWaiting } from "./toast.js";

const busy = new WeakSet();

export function startForms() {
  document.addEventListener("submit", (event) => {
    const form = event.target;
    if (event.defaultPrevented) return;
    if (form.dataset.part) send(event, form, part);
    else if (form.dataset.act) send(event, form, act);
  });
  document.addEventListener("keydown", storeByEnter);
  document.addEventListener("click", copy);
  document.addEventListener("click", ignoreDoubleClick);
}

// Kill and Restart take each other's place, so the second click of a double click would undo the first. Nor may it answer a question.
function ignoreDoubleClick(event) {
  if (event.detail > 1 && event.target.closest(".node button, .question button")) event.preventDefault();
}

// As in a field of one line; Shift+Enter begins another one.
function storeByEnter(event) {
  if (event.key !== "Enter" || event.shiftKey || event.isComposing || event.target.id !== "console-value") return;
  event.preventDefault();
  const { form } = event.target;
  form.requestSubmit(form.querySelector("[value=put]"));
}

async function send(event, form, how) {
  const button = event.submitter ?? form.querySelector("button");
  event.preventDefault();
  if (busy.has(form)) return;
  const body = new URLSearchParams(new FormData(form, event.submitter));
  busy.add(form);
  button.setAttribute("aria-disabled", "true"); // not disabled, which would take the focus from it
  try {
    const action = button.getAttribute("formaction") ?? form.getAttribute("action");
    const wait = "slow" in form.dataset ? (request) => request : whileWaiting; // a slow action is not late
    const question = await wait(how(form, body, action));
    if (!question) return;
    body.set("confirm", "yes");
    if (await agreed(question)) await wait(how(form, body, action));
    else document.getElementById("next-step")?.focus(); // or a clicker's Space would press this button again
  } catch (error) {
    const late = error.name === "TimeoutError";
    toast(late ? "No answer in time. The action may still take effect." : "The dashboard does not answer.", false);
  } finally {
    busy.delete(form);
    button.removeAttribute("aria-disabled");
  }
}

async function act(form, body, action) {
  const answer = await fetch(action, {
    method: "POST",
    body,
    headers: { Accept: "application/json", [ASK_FIRST]: "true" },
    signal: AbortSignal.timeout("slow" in form.dataset ? 4 * PATIENCE : PATIENCE), // a process starts
  });
  if (answer.headers.has(ASK_FIRST)) return answer.text();
  const told = await answer.json().catch(() => ({}));
  if (!answer.ok || !form.dataset.quiet) toast(told.detail ?? `Status ${answer.status}`, answer.ok);
  if (answer.redirected) tell("redirected", { form, address: new URL(answer.url) });
  tell("acted", form);
  if (answer.ok && form.dataset.then) await fetchPart(`${form.dataset.then}`, `${form.dataset.then}-result`);
}

async function part(form, body, action) {
  const post = form.method === "post";
  const path = form.dataset.fetch ?? action;
  const place = document.getElementById(form.dataset.part);
  place.setAttribute("aria-busy", "true"); // what still stands there answers an older request
  place.setAttribute("aria-live", "polite");
  try {
    return await fetchPart(post ? path : `${path}?${body}`, place.id, post ? { method: "POST", body } : {});
  } finally {
    place.removeAttribute("aria-busy");
  }
}

async function copy(event) {
  const button = event.target.closest("[data-copy]");
  if (!button) return;
  const code = button.parentElement.querySelector("code");
  try {
    await navigator.clipboard.writeText(code.textContent);
    toast("Copied.");
  } catch {
    getSelection().selectAllChildren(code); // browsers give the clipboard only to pages that are encrypted or local
    toast("The command is selected. Copy it with your keyboard.");
  }
}
