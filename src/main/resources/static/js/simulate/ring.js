// The ring around the nodes: whose part is where, where the key lies, and whom one meets from there.
import { NO_RING } from "./places.js";
import { arc, at, chip, choosable, draw, shortened } from "./svg.js";

const BAND = 322;
const NAMES = 366;
const WALK = 284;
const WIDE_ENOUGH = 9;
const MARK_DEGREES = 8;

export function drawRing(film, ring, key, marks) {
  if (marks === NO_RING) return "";
  const { arcs, orders } = film.rings[ring];
  const place = film.keys[key];
  const owners = orders[key].slice(0, film.quorums.n);
  const band = draw("g", { class: "band", ...choosable(film, "", "The ring") });
  const group = draw("g", { class: "ring" }, band);
  arcs.forEach(({ end, node }, i) => {
    const start = i === 0 ? arcs.at(-1).end - 360 : arcs[i - 1].end;
    band.append(draw("path", { d: arc(start + 0.35, Math.max(end - 0.35, start + 0.4), BAND), "data-slot": node % 8, class: "part" }));
    const middle = at((start + end) / 2, NAMES);
    if (end - start > WIDE_ENOUGH) group.append(draw("text", { ...middle, dy: 8, class: "whose" }, film.nodes[node]));
  });
  if (marks < 1) return group;
  const met = meet(arcs, place.angle, owners).slice(0, marks - 1);
  if (met.length) group.append(draw("path", { d: arc(place.angle, met.at(-1), WALK), class: "walk" }));
  const label = chip(shortened(place.name, 24), place.name.length > 10 ? 20 : 25, { class: "key" });
  const half = Math.max(70, label.firstChild.getAttribute("width") / 2 + 2);
  const covers = half > 70 && Math.abs(at(place.angle, NAMES).x - 400) > 180; // a long name at the side would cover the marks, so it stands before the pin
  const [a, b, c] = [at(place.angle, 300), at(place.angle, 344), at(place.angle - (covers ? 11 : 0), NAMES + 4)];
  label.setAttribute("transform", `translate(${Math.min(800 - half, Math.max(half, c.x))} ${Math.min(778, Math.max(22, c.y))})`);
  group.append(draw("path", { d: `M${a.x} ${a.y}L${b.x} ${b.y}`, class: "pin" }), ...ownerMarks(met), label);
  return group;
}

// A mark that would cover the one before it stands inside the band, with a line to its place.
function ownerMarks(angles) {
  const last = { [BAND]: -Infinity, [WALK]: -Infinity };
  const marks = angles.map((angle) => {
    const radius = angle - last[BAND] < MARK_DEGREES ? WALK : BAND;
    last[radius] = Math.max(angle, last[radius] + MARK_DEGREES);
    return { ...at(last[radius], radius), home: at(angle, BAND) };
  });
  return [
    ...marks.map(({ x, y, home }) => draw("path", { d: `M${x} ${y}L${home.x} ${home.y}`, class: "leader" })),
    ...marks.map(({ x, y }, i) => draw("g", { class: "owner", transform: `translate(${x} ${y})` }, draw("circle", { r: 19 }), draw("text", { dy: 8 }, i + 1))),
  ];
}

// The angles at which one meets each owner for the first time, clockwise from the key.
function meet(arcs, angle, owners) {
  const first = Math.max(0, arcs.findIndex(({ end }) => end >= angle));
  const around = [...arcs.slice(first), ...arcs.slice(0, first).map(({ end, node }) => ({ end: end + 360, node }))];
  const beyond = angle > arcs.at(-1).end ? 360 : 0;
  return owners.map((owner) => around.find(({ node }) => node === owner).end + beyond);
}
