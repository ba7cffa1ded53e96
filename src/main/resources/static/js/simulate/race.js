// A race for a booking: a lane with the requests of each client, and how many nodes have accepted the highest ballot.
import { highestBallot } from "./nodes.js";
import { RACE_SIZE, placeOf, placeOfClient } from "./places.js";
import { draw } from "./svg.js";

const LANE = { left: 78, right: RACE_SIZE.width - 24, top: 92, pitch: 78, height: 68 };
const LEAST_WIDTH = { ask: 90, write: 180 };
const STAGGER = 60; // between the beginnings of two requests that overlap, and between their ends
const GAP = 8;
const OUTCOMES = { done: "✓ booked", 412: "✕ 412: taken", silence: "? no answer", perhaps: "? no quorum", no: "✕ refused" };

/** Returns the first event of the race with this title. */
export const startOfRace = (film, title) => film.steps.find(({ race }) => race === title).from;

/** Draws a race as far as it has got at an event. */
export function drawRace(film, event, title, key) {
  const begun = arrange(requestsOf(film, title)).filter(({ begin }) => begin <= event);
  return draw("g", { class: "race" },
    draw("text", { class: "title", y: 36 }, title),
    draw("text", { class: "axis", x: RACE_SIZE.width - 4, y: 236 }, "time →"),
    ...film.clients.flatMap((name, lane) => [drawLane(name, lane, begun, event), drawConnection(film, name, lane)]),
    ...drawTally(film, event, key));
}

function requestsOf(film, title) {
  const from = startOfRace(film, title);
  const { to } = film.steps.findLast(({ race }) => race === title);
  return film.told.requests
    .map(({ client, question, answer }) => {
      const [request, response] = [film.messages[question], film.messages[answer]];
      return { client, request, response, begin: request.arrived, end: response?.arrived >= 0 ? response.arrived : film.last + 1 };
    })
    .filter(({ client, begin }) => client && begin > from && begin <= to);
}

// Keeps the order of all beginnings and ends, but not the durations, so that each bar has room for its words.
function arrange(bars) {
  const edges = bars.flatMap((bar) => [{ bar, event: bar.begin, begins: true }, { bar, event: bar.end }]).sort((a, b) => a.event - b.event);
  let x = 0;
  for (const { bar, begins } of edges) {
    if (begins) bar.left = x;
    x = Math.max(x + STAGGER, begins ? 0 : bar.left + LEAST_WIDTH[bar.request.kind]);
    bar.right = x;
  }
  const scale = (LANE.right - LANE.left) / x;
  return bars.map((bar) => ({ ...bar, left: LANE.left + bar.left * scale, right: LANE.left + bar.right * scale - GAP }));
}

function drawLane(name, lane, bars, event) {
  const firstOpen = bars.find(({ end }) => end > event);
  return draw("g", { class: "lane", "data-client": name, transform: `translate(0 ${LANE.top + lane * LANE.pitch})` },
    draw("text", { class: "title", dy: 10 }, name),
    draw("path", { d: `M${LANE.left} 0H${RACE_SIZE.width - 4}` }),
    ...bars.filter(({ client }) => client === name).map((bar) => drawBar(bar, bar.end > event ? { state: "open", text: bar === firstOpen ? "…" : "waits" } : outcomeOf(bar))));
}

function outcomeOf({ request, response: { kind, label } }) {
  if (request.kind === "ask") return { state: kind === "no" ? "no" : "read", text: kind === "no" ? "✕" : label };
  return { state: kind, text: OUTCOMES[label] };
}

function drawBar({ request, left, right }, { state, text }) {
  const x = (left + right) / 2;
  return draw("g", { class: "request", "data-outcome": state },
    draw("rect", { x: left, y: -LANE.height / 2, width: right - left, height: LANE.height, rx: 10 }),
    draw("text", { x, y: -7 }, request.kind === "ask" ? "read " : `write “${request.label}” `),
    draw("text", { x, y: 23, class: "result" }, text));
}

function drawConnection(film, name, lane) {
  const [client, node] = [placeOfClient(film, name), placeOf(film, film.rings[0].orders[0][lane])];
  return draw("path", { d: `M${client.x} ${client.y}L${node.x} ${node.y}` });
}

function drawTally(film, event, key) {
  const { number, holders } = highestBallot(film, event, key);
  if (!number) return [];
  const { n, w } = film.quorums;
  const x = RACE_SIZE.width / 2;
  return [
    draw("text", { class: "tally", x, y: 692 }, `${holders} of ${n} nodes ${holders === 1 ? "has" : "have"} accepted ballot ${number} (${w} needed)`),
    draw("text", { x, y: 726 }, "A node that accepts a ballot promises to accept no lower one."),
  ];
}
