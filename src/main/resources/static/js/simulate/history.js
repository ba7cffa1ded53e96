// The versions of a key with their vector clocks, each below those that it has seen (Dynamo, Figure 3).
import { draw } from "./svg.js";

const WIDTH = 340;
const ROW = 39;
const HEIGHT = 30;
const LETTER = 9.2;
const MAX_ROWS = 4;

// Returns whether the key has vector clocks.
export function showHistory(place, film, event, key) {
  if (!heldBy(film, film.last, key).length) return false;
  const all = written(heldBy(film, event, key));
  const hidden = Math.max(0, ...all.map(({ row }) => row + 1 - MAX_ROWS));
  const versions = all.filter(({ row }) => row >= hidden);
  const rows = [...new Set(versions.map(({ row }) => row))].map((row) => versions.filter((one) => one.row === row));
  const width = Math.max(WIDTH, ...rows.map((beside) => beside.length * (Math.max(...beside.map(widthOf)) + 4)));
  const picture = draw("svg", { class: "history", viewBox: `0 0 ${width} ${Math.max(1, rows.length) * ROW}`, role: "img", "aria-label": versions.map(({ value, clock }) => `${value}: ${shown(clock)}`).join("; ") });
  for (const beside of rows) beside.forEach((one, i) => Object.assign(one, { x: (width * (2 * i + 1)) / (2 * beside.length), y: (one.row - hidden) * ROW + ROW / 2 }));
  for (const one of versions) {
    const seen = versions.filter((other) => one.seen.has(other));
    for (const other of seen.filter((old) => !seen.some((later) => later.seen.has(old)))) picture.append(draw("path", { d: `M${other.x} ${other.y}L${one.x} ${one.y}` }));
  }
  picture.append(...versions.map((one) => box(one, all.some((other) => other.seen.has(one) && !other.value.split(" + ").includes(one.value)))));
  const sentences = [
    "Each box is a value with its vector clock: [n1, 2] means the second write through n1.",
    versions.some(({ clock }) => clock.includes("′")) ? "With ′, a node counts anew, for a write that had not seen its earlier ones." : "",
    hidden ? `Earlier values, not shown: ${all.length - versions.length}.` : "",
  ];
  place.replaceChildren(picture, Object.assign(document.createElement("p"), { className: "clocks", textContent: sentences.filter(Boolean).join(" ") }));
  return true;
}

// The versions of the key with a vector clock that any node has held so far.
function heldBy(film, event, key) {
  const states = new Set(film.events.slice(0, event + 1).flatMap(({ states }) => states));
  const held = new Set([...states].map((state) => film.states[state].copies[key]));
  return [...held].map((number) => film.versions[number]).filter((version) => version?.clock);
}

// Leaves out the versions that only keep earlier ones together, and gives each other one its row.
function written(held) {
  const known = new Set();
  const versions = [];
  for (const version of held.map((one) => ({ ...one, counters: countersOf(one) })).sort((a, b) => sum(a) - sum(b))) {
    const counters = version.clock.split(", ");
    if (counters.every((counter) => known.has(counter))) continue;
    counters.forEach((counter) => known.add(counter));
    const seen = versions.filter((other) => includes(version, other));
    versions.push({ ...version, seen: new Set(seen), row: Math.max(-1, ...seen.map(({ row }) => row)) + 1 });
  }
  return versions;
}

const countersOf = ({ clock }) => Object.fromEntries(clock.split(", ").map((counter) => counter.split(" ")));
const includes = (one, other) => Object.entries(other.counters).every(([node, count]) => +(one.counters[node] ?? 0) >= +count);
const sum = ({ counters }) => Object.values(counters).reduce((total, count) => total + +count, 0);
const shown = (clock) => clock.split(", ").map((counter) => `[${counter.replace(" ", ", ")}]`).join(" "); // as in the paper
const widthOf = ({ value, clock }) => Math.max(120, (value.length + 1 + shown(clock).length) * LETTER + 14);

function box({ x, y, value, clock }, replaced) {
  const width = widthOf({ value, clock });
  return draw("g", { transform: `translate(${x} ${y})`, "data-replaced": replaced || undefined },
    draw("rect", { x: -width / 2, y: -HEIGHT / 2, width, height: HEIGHT, rx: 10 }),
    draw("text", { dy: 6 }, draw("tspan", { class: "value" }, value), ` ${shown(clock)}`));
}
