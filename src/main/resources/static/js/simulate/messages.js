// Messages on their way between nodes, or between a client and a node.
import { placeOf, placeOfClient } from "./places.js";
import { chip, draw } from "./svg.js";

const ASIDE = 15; // so that an answer does not run into its question
const MOST_APART = 12; // more messages have no room beside each other
const ROUNDS = 20; // a message that makes room for one can run into the next

export class Messages {
  constructor(layer, choose, open) {
    this.layer = layer;
    this.choose = choose;
    this.open = open;
    this.flying = [];
  }

  // Takes those that are under way after an event.
  begin(film, event) {
    this.film = film;
    const before = new Map(this.flying.map((one) => [one.message, one.element]));
    this.flying = film.underWay(event).map((message) => ({ message, element: before.get(message) ?? this.make(message) }));
    const keep = new Set(this.flying.map(({ element }) => element));
    for (const element of [...this.layer.children]) if (!keep.has(element)) element.remove();
    for (const element of keep) if (!element.isConnected) this.layer.append(element);
  }

  make(message) {
    const lost = message.arrived < 0;
    const label = lost ? `${message.label} lost` : message.label;
    const element = chip(label, 23, { class: "message", "data-kind": lost ? "lost" : message.kind, tabindex: 0, role: "button" });
    element.setAttribute("aria-label", `${label}, ${this.sentence(message)}`);
    element.append(draw("title", {}, this.sentence(message)));
    const chosen = () => {
      if (this.canLose(message)) this.open(this.asTarget(message));
      this.choose(this.sentence(message));
    };
    element.addEventListener("click", chosen);
    element.addEventListener("keydown", (event) => {
      if (event.key !== "Enter") return;
      event.preventDefault(); // or the same key would press the menu's button, which gets the focus
      chosen();
    });
    return element;
  }

  canLose({ from, to, arrived }) {
    return from >= 0 && to >= 0 && arrived >= 0 && !this.film.scenes && !this.layer.closest("[data-puzzle]");
  }

  // Names a message for the menu, by its nodes and its place among those that are in flight between them.
  asTarget(message) {
    const alike = this.flying.filter(({ message: { from, to, arrived } }) => from === message.from && to === message.to && arrived >= 0);
    const place = alike.findIndex((one) => one.message === message) + 1;
    return { dataset: { act: `${this.film.nodes[message.from]} ${this.film.nodes[message.to]} ${place}`, text: this.sentence(message) } };
  }

  sentence(message) {
    const { from, to, text, arrived } = message;
    const name = (node) => (node < 0 ? this.film.clientOf(message) || "client" : this.film.nodes[node]);
    return `${name(from)} to ${name(to)}: ${text}${arrived < 0 ? " (lost)" : ""}`;
  }

  move(moment) {
    const places = [];
    for (const { message, element } of this.flying) {
      const progress = this.film.progress(message, moment);
      element.setAttribute("visibility", message.from < 0 && progress <= 0 ? "hidden" : "visible"); // a client has yet to ask
      const [from, to] = [message.from, message.to].map((node) => (node < 0 ? placeOfClient(this.film, this.film.clientOf(message)) : placeOf(this.film, node)));
      const length = Math.hypot(to.x - from.x, to.y - from.y);
      const [x, y] = [(to.x - from.x) / length, (to.y - from.y) / length];
      const way = from.r + 8 + (length - from.r - to.r - 16) * Math.max(0, Math.min(1, progress));
      const [width, height] = ["width", "height"].map((name) => +element.firstChild.getAttribute(name));
      if (message.from >= 0 || progress > 0) places.push({ element, width, height, x: from.x + x * way - y * ASIDE, y: from.y + y * way + x * ASIDE });
    }
    if (places.length <= MOST_APART) for (let round = 0; round < ROUNDS; round++) places.forEach((a, i) => places.slice(0, i).forEach((b) => separate(a, b)));
    for (const { element, x, y } of places) element.setAttribute("transform", `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
  }
}

// Moves two labels away from each other until neither covers the other.
function separate(a, b) {
  const [x, y] = [a.x - b.x, a.y - b.y || 0.1];
  const push = (Math.min((a.width + b.width) / 2 / Math.abs(x), a.height / Math.abs(y)) - 1) / 2;
  if (push <= 0) return;
  [a.x, a.y, b.x, b.y] = [a.x + x * push, a.y + y * push, b.x - x * push, b.y - y * push];
}
