// Small helpers for drawings. Angles are in degrees, clockwise from twelve o'clock.
const SPACE = "http://www.w3.org/2000/svg";

export function draw(name, attributes = {}, ...children) {
  const element = document.createElementNS(SPACE, name);
  for (const [key, value] of Object.entries(attributes)) if (value !== undefined) element.setAttribute(key, value);
  element.append(...children);
  return element;
}

// Lets a visitor choose a part of the picture to change it. Nobody can change what real nodes did.
export const choosable = (film, whom, label) =>
  film.scenes
    ? { role: "img", "aria-label": label }
    : { "data-act": whom, tabindex: 0, role: "button", "aria-haspopup": "dialog", [whom ? "aria-description" : "aria-label"]: `${label}: change something` }; // a node is named by what it shows

// Lets a visitor ask why the request with this index got its answer.
export const explainable = (request) => ({ "data-request": request, tabindex: 0, role: "button", "aria-description": "Why this answer?" });

export const CENTRE = 400;

export function at(angle, radius) {
  const turn = (angle * Math.PI) / 180;
  return { x: CENTRE + radius * Math.sin(turn), y: CENTRE - radius * Math.cos(turn) };
}

export function arc(from, to, radius) {
  const a = at(from, radius);
  const b = at(Math.min(to, from + 359.9), radius);
  const point = ({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`;
  return `M${point(a)}A${radius} ${radius} 0 ${to - from > 180 ? 1 : 0} 1 ${point(b)}`;
}

export const shortened = (text, most) => ([...text].length > most ? `${[...text].slice(0, most - 1).join("")}…` : text);

// A word on a rounded ground that is as wide as it needs.
export function chip(word, size, attributes = {}) {
  const width = Math.max(size * 1.5, word.length * size * 0.6 + size * 0.8);
  const height = size * 1.45;
  return draw("g", { ...attributes, class: `chip-${attributes.class ?? ""}`.replace(/^chip-$/, "chip") },
    draw("rect", { x: -width / 2, y: -height / 2, width, height, rx: height / 2 }),
    draw("text", { dy: size * 0.35, "font-size": size }, word));
}
