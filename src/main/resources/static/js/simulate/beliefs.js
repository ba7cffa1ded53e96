// What each node thinks of the others, as a table with a bar for the suspicion.
import { shownNodes } from "./places.js";

const MOST = 2.5;

export function showBeliefs(place, film, event) {
  const states = film.events[event].states.map((state) => film.states[state]);
  if (!states.some((state) => state.beliefs.length)) return place.replaceChildren();
  const table = document.createElement("table");
  const title = document.createElement("caption");
  title.textContent = "What each node thinks of the others";
  table.append(title);
  const nodes = shownNodes(film, event);
  table.append(row("th", ["node", ...nodes.map((node) => film.nodes[node])]));
  nodes.forEach((node) => {
    const line = row("td", []);
    line.append(cell("th", `${film.nodes[node]} thinks`));
    nodes.forEach((other) => line.append(belief(states[node].beliefs[other], node === other, !film.scenes)));
    table.append(line);
  });
  place.replaceChildren(table);
}

function row(kind, texts) {
  const line = document.createElement("tr");
  line.append(...texts.map((text) => cell(kind, text)));
  return line;
}

function cell(kind, text) {
  const element = document.createElement(kind);
  element.textContent = text;
  return element;
}

// Real nodes note only the word, so a replay has no bar.
function belief(one, itself, withBar) {
  const element = cell("td", itself ? "" : one?.word || "–");
  if (!itself && one) element.dataset.word = one.word;
  if (!itself && one && withBar) {
    const bar = document.createElement("meter");
    Object.assign(bar, { max: MOST, low: 0.9, high: 1.8, optimum: 0, value: Math.min(MOST, one.suspicion) });
    bar.setAttribute("aria-label", "suspicion");
    element.append(bar);
  }
  return element;
}
