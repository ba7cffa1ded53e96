// Where the nodes and the clients stand: within the ring, or below the lanes of a race.
import { CENTRE, at } from "./svg.js";

/** The marks of a step that does not show the ring, as in Recording.Step. */
export const NO_RING = -1;

export const LOG_SIZE = 800;

const CLIENT_ROOM = 90;

export const RACE_SIZE = { width: 900, height: 740 };

// The nodes are in the order of the key's preference list, so that each client stands beside its coordinator.
const RACE = {
  nodes: [{ x: 290, y: 505, r: 72 }, { x: 610, y: 505, r: 72 }, { x: 450, y: 320, r: 72, tagsBeside: true }],
  clients: [{ x: 84, y: 505, r: 50 }, { x: 816, y: 505, r: 50 }],
  unnamed: { x: 200, y: 320, r: 40 },
};

// The middle of the ring has room for two clients. Beside them, a visitor's requests come from a corner.
const RING = {
  clients: [{ x: CENTRE, y: CENTRE - 40, r: 36 }, { x: CENTRE, y: CENTRE + 40, r: 36 }],
  unnamed: { x: 100, y: 50, r: 36 },
};

/** Whether the picture is that of a race. If a visitor adds a node, it shows the ring instead. */
export const showsRace = (film) => Boolean(film.steps[0].race) && film.nodes.length === RACE.nodes.length;

/** Whether the picture shows the memory and the disk of one node, below the nodes. */
export const showsLog = (film) => film.events[0].states.some((state) => film.states[state].log);

// The node whose log is shown stands in the middle. The others stand above it, and the client beside it.
function placeAboveLog(film, node) {
  const order = [...new Set([...film.rings[0].orders[0], ...film.nodes.keys()])];
  const others = order.length - 1;
  if (order[0] === node) return { x: CENTRE, y: 196, r: 70 };
  const place = order.indexOf(node) - 1;
  if (others === 2) return { x: [150, 650][place], y: 76, r: 70 };
  return { x: 62 + (676 * place) / (others - 1), y: 60, r: 54 };
}

/** Returns the nodes to show after an event. A replay leaves out those that have left or have yet to join. */
export const shownNodes = (film, event) => [...film.nodes.keys()].filter((node) => !film.scenes || film.states[film.events[event].states[node]].condition !== "absent");

/** Returns the place of the cross on a cut link: its middle, or the nearest place that the client does not cover. */
export function placeOfCross(film, from, to) {
  const [x, y] = [(from.x + to.x) / 2, (from.y + to.y) / 2];
  if (showsRace(film) || showsLog(film)) return { x, y };
  const aside = Math.sqrt(Math.max(0, CLIENT_ROOM ** 2 - (x - CENTRE) ** 2 - (y - CENTRE) ** 2)) / Math.hypot(from.x - x, from.y - y);
  return { x: x + (from.x - x) * aside, y: y + (from.y - y) * aside };
}

/** Returns the centre and the radius of a node. */
export function placeOf(film, node) {
  if (showsRace(film)) return RACE.nodes[film.rings[0].orders[0].indexOf(node)];
  if (showsLog(film)) return placeAboveLog(film, node);
  const [place, count] = film.scenes ? [film.participants.indexOf(node), film.participants.length] : [node, film.nodes.length];
  if (film.steps.at(-1).marks === NO_RING) return { ...at((360 * place) / count, 260), r: 84 }; // the nodes take the room of the ring
  return { ...at((360 * place) / count, count > 5 ? 196 : 182), r: count > 6 ? 58 : count > 5 ? 64 : 72 };
}

/** Returns the centre and the radius of the client with this name, which may be empty. */
export function placeOfClient(film, name) {
  if (showsLog(film)) return { x: 150, y: 232, r: 36 };
  if (film.clients.length === 0) return { x: CENTRE, y: CENTRE, r: 36 };
  const { clients, unnamed } = showsRace(film) ? RACE : RING;
  return clients[film.clients.indexOf(name)] ?? unnamed;
}
