// Shows the result of an action beside the state of the cluster, where it covers no control.
const STAYS = 6_000;
const LATE_AFTER = 4_000;

export function toast(text, good = true) {
  const note = document.createElement("p");
  note.className = good ? "toast" : "toast bad";
  note.textContent = text;
  document.getElementById("toasts").replaceChildren(note);
  setTimeout(() => note.remove(), good ? STAYS : 2 * STAYS);
}

/**
 * Waits for a request, and says so while its response is late.
 * @template T
 * @param {Promise<T>} request
 * @returns {Promise<T>}
 */
export async function whileWaiting(request) {
  const note = document.createElement("p");
  note.className = "toast waiting";
  note.textContent = "Still waiting for the dashboard. If six windows show it, close one: the browser has no connection left.";
  const timer = setTimeout(() => document.getElementById("toasts").replaceChildren(note), LATE_AFTER);
  try {
    return await request;
  } finally {
    clearTimeout(timer);
    note.remove();
  }
}

for (const note of document.querySelectorAll("#toasts .toast")) setTimeout(() => note.remove(), STAYS);
