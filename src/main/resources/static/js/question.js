// Shows the dashboard's question about an action, such as one that ends a scenario or stops all writes.

/** Marks a request whose sender can show a question, and a response that is one. */
export const ASK_FIRST = "X-Ask-First";

/**
 * @param {string} question the dialog, as the dashboard has rendered it
 * @returns {Promise<boolean>} whether the user has agreed
 */
export async function agreed(question) {
  const template = document.createElement("template");
  template.innerHTML = question;
  const dialog = template.content.querySelector("dialog");
  document.body.append(dialog);
  dialog.showModal();
  await new Promise((closed) => dialog.addEventListener("close", closed));
  dialog.remove();
  return dialog.returnValue === "yes";
}
