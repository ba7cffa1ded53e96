// Sliders for the numbers of the cluster. The page recomputes the run after each change.
const NAMES = { n: "N = ", r: "R = ", w: "W = ", vnodes: "" };
const MEANINGS = { n: "copies of each key", r: "answers a read needs", w: "copies a write needs", vnodes: "positions of each node" };

export function showKnobs(form, film, changed) {
  const wanted = (form.dataset.knobs ?? "").split(" ").filter(Boolean);
  form.hidden = wanted.length === 0;
  for (const input of form.querySelectorAll("input")) {
    input.value = film.quorums[input.name];
    input.previousElementSibling.textContent = input.value;
  }
  if (form.children.length) return;
  form.append(...wanted.map((name) => {
    const label = document.createElement("label");
    const output = document.createElement("output");
    const input = Object.assign(document.createElement("input"), { type: "range", name, min: 1, max: name === "vnodes" ? 16 : film.nodes.length, value: film.quorums[name] });
    output.textContent = input.value;
    input.id = label.htmlFor = `knob-${name}`; // otherwise it would label the output
    const text = (tag, textContent) => Object.assign(document.createElement(tag), { textContent });
    label.append(text("b", NAMES[name]), output, input, text("span", MEANINGS[name]));
    input.addEventListener("input", () => (output.textContent = input.value));
    input.addEventListener("change", () => {
      keepPossible(form);
      changed(Object.fromEntries(new FormData(form)));
    });
    return label;
  }));
}

// No more answers can be asked for than there are copies.
function keepPossible(form) {
  const { n } = form.elements;
  for (const name of ["r", "w"]) {
    const input = form.elements[name];
    if (!n || !input || +input.value <= +n.value) continue;
    input.value = n.value;
    input.previousElementSibling.textContent = n.value;
  }
}
