// Moves real requests over the ring: the writes that the nodes have reported, and the reads of the console.
import { on } from "./bus.js";

const SVG = "http://www.w3.org/2000/svg";
const CLIENT = { x: 400, y: 400 };
const HOP_MILLIS = 550;
const MAX_MOVING = 24;
const MAX_LETTERS = 10;

/** Above this rate no write moves: nobody could follow them, and the nodes may need the processor. */
const MAX_REQUESTS_PER_SECOND = 200;

/** The nodes report once a second. A write is shown up to this much later, so that writes keep their distance. */
const DELAY_MILLIS = 900;

/**
 * @typedef {object} Hop
 * @property {string | { x: number, y: number }} from a node, "" for the client, or a place in the picture
 * @property {string} to
 * @property {string} cause decides the colour
 * @property {string} [label] without one, the message is a dot
 */

/** @type {Set<string>} */
let seen;
let busy = false;

export function startRequests() {
  seen = new Set(deliveries().map(({ id }) => id));
  on("delta", ({ sample }) => sample && (busy = sample.ops > MAX_REQUESTS_PER_SECOND));
  for (const news of ["snapshot", "delta"]) on(news, showWrites);
  on("part", (place) => place === "console-result" && showRead());
}

const deliveries = () => [...document.querySelectorAll(".deliveries > g")].map((one) => ({ ...one.dataset }));

function showWrites() {
  const all = deliveries();
  const fresh = busy ? [] : all.filter(({ id }) => !seen.has(id));
  seen = new Set(all.map(({ id }) => id));
  const oldest = Math.max(...fresh.map(({ age }) => +age));
  const begun = new Set();
  for (const write of fresh) {
    const delay = Math.min(DELAY_MILLIS, oldest - write.age);
    const request = `${write.row} ${write.from}`;
    const byClient = write.cause === "client";
    if (byClient && !begun.has(request)) move({ ...write, from: "", to: write.from }, delay);
    if (byClient) begun.add(request);
    move(write, delay + (byClient ? HOP_MILLIS : 0));
  }
}

/** Shows the steps of a read in four hops: to the coordinator, to the replicas, and back. */
function showRead() {
  const turns = { client: 0, ask: 1, answer: 2, done: 3 };
  for (const { dataset } of document.querySelectorAll('.outcome[data-operation="get"] .trace li')) {
    if (dataset.kind in turns) move({ from: dataset.from ?? "", to: dataset.to ?? "", cause: "read" }, turns[dataset.kind] * HOP_MILLIS);
  }
}

/**
 * @param {Hop} hop
 * @param {number} delay in milliseconds
 */
export function move({ from, to, cause, label }, delay) {
  const layer = document.getElementById("requests");
  const [a, b] = [placeOf(from), placeOf(to)];
  if (!a || !b || from === to || matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  if (!label && layer.children.length >= MAX_MOVING) return;
  const message = label ? chip(label) : draw("circle", { r: 9 });
  message.dataset.cause = cause;
  layer[label ? "append" : "prepend"](message); // no dot covers a value
  const at = ({ x, y }) => ({ opacity: 1, transform: `translate(${x}px, ${y}px)` });
  const timing = { duration: cause === "client" || cause === "read" ? HOP_MILLIS : 3 * HOP_MILLIS, delay };
  message.animate([at(a), at(b)], timing).onfinish = () => message.remove();
}

/** @param {Hop["from"]} node */
function placeOf(node) {
  if (!node) return CLIENT;
  if (typeof node === "object") return node;
  const disc = document.querySelector(`.disc[data-node="${CSS.escape(node)}"]`);
  return disc && { x: +disc.dataset.x, y: +disc.dataset.y };
}

/** @param {string} value */
function chip(value) {
  const letters = [...value];
  const label = letters.length > MAX_LETTERS ? `${letters.slice(0, MAX_LETTERS - 1).join("")}…` : value;
  const width = 15 * Math.min(letters.length, MAX_LETTERS) + 26;
  return draw("g", {}, draw("rect", { x: -width / 2, y: -19, width, height: 38, rx: 19 }), draw("text", { dy: "0.35em" }, label));
}

/** @type {(name: string, attributes: object, ...children: (Node | string)[]) => SVGElement} */
function draw(name, attributes, ...children) {
  const element = document.createElementNS(SVG, name);
  for (const [attribute, value] of Object.entries(attributes)) element.setAttribute(attribute, value);
  element.append(...children);
  return element;
}
