// The changes that a visitor makes to a node, a link or the ring. Each is chosen in a small menu and shown as a pin.
const menu = document.getElementById("menu");
const pins = document.getElementById("pins");
const { put, strict, key } = menu.elements;

const DISHES = ["pizza", "fish", "cake", "salad", "bread"];

export const list = (address, name) => address.getAll(name).flatMap((some) => some.split(",")).filter(Boolean);
const set = (address, name, items) => (items.length ? address.set(name, items.join(",")) : address.delete(name));
const time = (micros) => `${micros / 1000}ms`;
const clock = (millis) => (millis < 1000 ? `${millis} ms` : `${(millis / 1000).toFixed(1)} s`);
const word = ({ value: text }) => text.replace(/[,:]/g, " ").trim();

let whom = [];

// Opens the menu for the target's data-act: a node ("n1"), a link ("n1 n2"), a message ("n1 n2 1") or the ring ("").
export function openMenu(target, film, event, address, keyName) {
  whom = target.dataset.act.split(" ").filter(Boolean);
  const state = film.states[film.events[event].states[film.nodes.indexOf(whom[0])]];
  const what = whom.length === 0 ? ["ring"] : whom.length === 2 ? ["way"] : whom.length === 3 ? ["message"] : ["node", state.condition];
  for (const part of menu.querySelectorAll("[data-when]")) part.hidden = !part.dataset.when.split(" ").some((word) => what.includes(word)) || ("free" in part.dataset && address.has("puzzle"));
  menu.querySelector("h2").textContent = whom.length === 0 ? "The whole ring" : whom.length === 2 ? `The link between ${whom.join(" and ")}` : target.dataset.text ?? whom[0];
  menu.querySelector("#menu-key").textContent = keyName;
  const peers = menu.querySelector("#peers");
  peers.replaceChildren(peers.firstElementChild, ...film.nodes.filter((name) => !whom.includes(name)).map((name) => {
    const peer = Object.assign(document.createElement("button"), { type: "button", textContent: name });
    peer.dataset.act = `${whom[0]} ${name}`;
    return peer;
  }));
  for (const box of menu.querySelectorAll("[name=without]")) box.checked = !list(address, "without").includes(box.value);
  put.value = DISHES.find((dish) => !list(address, "do").join().includes(dish)) ?? put.value; // so that one value can be told from another
  if (!menu.matches(":popover-open")) menu.showPopover();
  place();
  const { top, bottom } = menu.getBoundingClientRect();
  menu.querySelector("button:not([hidden], [hidden] *), input:not([hidden] *)").focus({ preventScroll: top >= 0 && bottom <= innerHeight });
}

// In the column of the words, so that the picture stays visible, and below them. Only a lesson's sentence may be covered.
function place() {
  const { left, width, top } = document.querySelector(".words").getBoundingClientRect();
  const below = document.getElementById("sentence").getBoundingClientRect().bottom + 8;
  menu.style.setProperty("--width", `${width}px`);
  const mayCover = !menu.closest("[data-puzzle]") && (left > innerWidth / 4 || whom.length === 3); // the small menu of a message also fits on a phone
  menu.style.setProperty("--x", `${left + scrollX}px`);
  menu.style.setProperty("--y", `${(mayCover ? Math.max(top, Math.min(below, innerHeight - menu.offsetHeight - 8)) : below) + scrollY}px`);
}

// Changes the address after a choice in the menu, or when a pin is removed.
export function startActs({ alter, showDifference, showAct, shown, open }) {
  const act = (words) => alter((address) => {
    const { micros, key: name } = shown();
    const request = { put: [name, word(put)], get: [name], delete: [name], key: [word(key)] }[words[0]] ?? [];
    if (request.length && words[0] !== "key" && strict.checked) request.push("strict");
    set(address, "do", [...list(address, "do"), [time(micros), ...words, ...request].join(":")]);
  }, showAct);
  menu.addEventListener("submit", (event) => {
    event.preventDefault();
    const field = { put, key }[event.submitter.value];
    if (field && !word(field)) return askFor(field);
    menu.hidePopover();
    act([event.submitter.value, ...whom]);
  });
  menu.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || !event.target.matches("input")) return;
    event.preventDefault();
    const itsButton = menu.querySelector(`button[value="${event.target.name}"]`);
    if (itsButton) menu.requestSubmit(itsButton);
  });
  menu.addEventListener("click", ({ target }) => target.dataset.act && open(target));
  menu.addEventListener("change", ({ target }) => {
    if (target.name !== "without") return;
    const parts = [...menu.querySelectorAll("[name=without]:not(:checked)")].map((box) => box.value);
    menu.hidePopover();
    alter((address) => set(address, "without", parts), showDifference);
  });
  pins.addEventListener("click", ({ target }) => {
    const { name, item } = target.closest("button")?.dataset ?? {};
    if (name) alter((address) => set(address, name, list(address, name).filter((_, i) => i !== +item)), name === "without" ? showDifference : showAct);
  });
}

function askFor(field) {
  field.setCustomValidity(field === put ? "Type the value to put." : "Type the name of a key.");
  field.reportValidity();
  field.addEventListener("input", () => field.setCustomValidity(""), { once: true });
}

// A click on a pin removes its change. The time line marks its moment too.
export function showPins(address, film) {
  const marks = [];
  const acts = list(address, "do").map((act, i) => {
    const [at, verb, ...words] = act.split(":");
    const nodes = words.filter((one) => film.nodes.includes(one));
    const event = film.events.findLastIndex(({ micros }) => micros <= parseFloat(at) * 1000);
    const mark = document.createElement("i");
    mark.style.setProperty("--at", event / Math.max(1, film.last));
    marks.push(mark);
    const deed = menu.querySelector(`button[value="${CSS.escape(verb)}"]`)?.textContent ?? verb;
    return pin({ name: "do", item: i }, clock(parseFloat(at)), verb === "lose" ? `a message ${nodes.join("→")} ${deed}` : [nodes.join("–"), deed, ...words.slice(nodes.length)].join(" "));
  });
  const parts = list(address, "without").map((part, i) => pin({ name: "without", item: i }, "off", menu.querySelector(`[value="${CSS.escape(part)}"]`)?.parentElement.textContent.trim() ?? part));
  pins.replaceChildren(...parts, ...acts);
  pins.hidden = !pins.children.length;
  document.getElementById("marks").replaceChildren(...marks);
}

function pin(data, when, text) {
  const line = document.createElement("li");
  const button = Object.assign(document.createElement("button"), { type: "button", title: "Remove this change", textContent: text });
  Object.assign(button.dataset, data);
  button.prepend(Object.assign(document.createElement("small"), { textContent: when }), " ");
  button.append(Object.assign(document.createElement("span"), { className: "sr", textContent: ": remove this change" }));
  line.append(button);
  return line;
}
