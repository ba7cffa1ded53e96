// Shows the dashboard's question about a control, such as one that ends a scenario.

/**
 * @param {{ title: string, text: string, action: string }} question
 * @returns {Promise<boolean>} whether the user has agreed
 */
export async function agreed({ title, text, action }) {
  const cancel = element("button", { value: "no", autofocus: true }, "Cancel");
  const confirm = element("button", { value: "yes", className: "danger" }, action);
  const buttons = element("div", { className: "buttons" }, cancel, confirm);
  const form = element("form", { method: "dialog" }, element("h2", {}, title), element("p", {}, text), buttons);
  const dialog = element("dialog", { id: "control-question", className: "question", ariaLabel: title }, form);
  document.body.append(dialog);
  dialog.showModal();
  await new Promise((closed) => dialog.addEventListener("close", closed));
  dialog.remove();
  return dialog.returnValue === "yes";
}

/** @type {(name: string, properties: object, ...children: (Node | string)[]) => HTMLElement} */
function element(name, properties, ...children) {
  const created = Object.assign(document.createElement(name), properties);
  created.append(...children);
  return created;
}
