// A race for a booking: a lane with the requests of each client, and how far the nodes have got with the highest ballot.
import { hiddenCells, highestBallot, lastBallotOf, versionName } from "./nodes.js";
import { RACE_SIZE, placeOf, placeOfClient } from "./places.js";
import { draw, explainable } from "./svg.js";

const LANE = { left: 78, right: RACE_SIZE.width - 24, top: 92, pitch: 78, height: 68 };
const LEAST_WIDTH = { ask: 112, write: 204 };
const STAGGER = 60; // between the beginnings of two requests that overlap, and between their ends
const GAP = 8;
const PROMISE = "A node that accepts a ballot promises to accept no lower one.";
const OUTCOMES = { done: "✓ booked", 412: "✕ 412: changed", silence: "? no answer", perhaps: "? no quorum", no: "✕ refused" };

/** Returns the first event of the race with this title. */
export const startOfRace = (film, title) => film.steps.find(({ race }) => race === title).from;

const endOfRace = (film, title) => film.steps.findLast(({ race }) => race === title).to;

/** Whether the nodes decide a race by ballots. Its writes then have a condition, and the picture numbers the versions. */
export const hasBallots = (film, title, key) => highestBallot(film, endOfRace(film, title), key).number > highestBallot(film, startOfRace(film, title), key).number;

/** Draws a race as far as it has got at an event. */
export function drawRace(film, event, title, key) {
  const requests = requestsOf(film, title);
  const begun = arrange(hasBallots(film, title, key) ? withVersions(film, requests, key) : requests).filter(({ begin }) => begin <= event);
  return draw("g", { class: "race" },
    draw("text", { class: "title", y: 36 }, title),
    draw("text", { class: "axis", x: RACE_SIZE.width - 4, y: 236 }, "time →"),
    ...film.clients.flatMap((name, lane) => [drawLane(name, lane, begun, event), drawConnection(film, name, lane)]),
    ...drawTally(film, event, startOfRace(film, title), key));
}

function requestsOf(film, title) {
  const from = startOfRace(film, title);
  const to = endOfRace(film, title);
  return film.told.requests
    .map(({ client, question, answer }, index) => {
      const [request, response] = [film.messages[question], film.messages[answer]];
      return { client, index, request, response, begin: request.arrived, end: response?.arrived >= 0 ? response.arrived : film.last + 1 };
    })
    .filter(({ client, begin }) => client && begin > from && begin <= to);
}

const copiesAt = (film, event, key) => film.events[event].states.map((state) => film.versions[film.states[state].copies[key]]).filter(Boolean);

const newestOf = (copies) => copies.toSorted((a, b) => a.rank - b.rank).at(-1);

// Adds the version that a read has returned, and that the client's next writes expect.
function withVersions(film, bars, key) {
  const lastRead = new Map();
  return bars.map((bar) => {
    if (bar.request.kind !== "ask") return { ...bar, version: lastRead.get(bar.client) };
    const found = bar.response && newestOf(copiesAt(film, bar.response.sent, key).filter(({ value }) => value === bar.response.label));
    if (found) lastRead.set(bar.client, versionName(found));
    return { ...bar, version: found && versionName(found) };
  });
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

function outcomeOf({ request, version, response: { kind, label } }) {
  if (request.kind === "ask") return { state: kind === "no" ? "no" : "read", text: kind === "no" ? "✕" : [label, version].filter(Boolean).join(" ") };
  return { state: kind, text: OUTCOMES[label] };
}

function drawBar({ index, request, version, left, right }, { state, text }) {
  const x = (left + right) / 2;
  return draw("g", { class: "request", "data-outcome": state, ...(state === "open" ? {} : explainable(index)) },
    draw("rect", { x: left, y: -LANE.height / 2, width: right - left, height: LANE.height, rx: 10 }),
    draw("text", { x, y: -7 }, request.kind === "ask" ? "read " : `write “${request.label}” ${version ? `if ${version} ` : ""}`),
    draw("text", { x, y: 23, class: "result" }, text));
}

function drawConnection(film, name, lane) {
  const [client, node] = [placeOfClient(film, name), placeOf(film, film.rings[0].orders[0][lane])];
  return draw("path", { d: `M${client.x} ${client.y}L${node.x} ${node.y}` });
}

function drawTally(film, event, start, key) {
  if (highestBallot(film, event, key).number <= highestBallot(film, start, key).number) return [];
  const [count, rule] = tally(film, event, start, key);
  const x = RACE_SIZE.width / 2;
  return [draw("text", { class: "tally", x, y: 692 }, count), draw("text", { x, y: 726 }, rule)];
}

// Counts the last thing that has happened in a race: a ballot, its proposal, the new value, or the refusal of a lower ballot.
function tally(film, event, start, key) {
  const { number, holders } = highestBallot(film, event, key);
  const { n, w } = film.quorums;
  const nodes = (count) => `${count} of ${n} nodes ${count === 1 ? "has" : "have"}`;

  const refusals = film.messages.filter(({ kind, label, sent }) => kind === "no" && label === "refused" && sent > start && sent <= event);
  if (refusals.length > 0) {
    const lost = lastBallotOf(film, film.nodes[refusals.at(-1).to], number - 1);
    return [`${nodes(new Set(refusals.map(({ from }) => from)).size)} refused ballot ${lost}`, PROMISE];
  }

  let opened = event;
  while (highestBallot(film, opened - 1, key).number === number) opened--;
  const copies = copiesAt(film, event, key);
  const [before, chosen] = [newestOf(copiesAt(film, opened, key)), newestOf(copies)];
  if (before && chosen?.rank > before.rank) {
    const stored = copies.filter(({ rank }) => rank === chosen.rank).length;
    return [`${nodes(stored)} the name that ballot ${number} chose: ${chosen.value}`, `The seat is now ${versionName(chosen)}, so a condition on ${versionName(before)} is false.`];
  }

  const hidden = film.events[event].states.flatMap((state) => hiddenCells(film, film.states[state], key));
  const { writer } = hidden.find(({ ballot }) => ballot === number);
  const proposals = hidden.filter((cell) => !cell.ballot && cell.writer === writer).length;
  if (proposals > 0) return [`${nodes(proposals)} the proposal of ballot ${number} (${w} needed)`, "The seat changes once the proposer finds no higher ballot."];
  return [`${nodes(holders)} accepted ballot ${number} (${w} needed)`, PROMISE];
}
