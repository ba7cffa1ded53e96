// The discs of the nodes: what each holds of the key, what it keeps for others, and how it is.
import { placeOf, showsRace } from "./places.js";
import { CENTRE, chip, choosable, draw, shortened } from "./svg.js";
import { timestampText } from "./timestamps.js";

const LINE = 14; // characters of a value in a node

export function drawNode(film, node, event, key, owners, numbered) {
  const state = film.states[film.events[event].states[node]];
  const { x, y, r, tagsBeside } = placeOf(film, node);
  const order = owners.indexOf(node);
  const held = state.copies[key] ?? -1;
  const hidden = hiddenCells(film, state, key).map((cell) => (numbered && !cell.ballot ? numberedProposal(film, cell, event, key) : cell));
  const label = `${film.nodes[node]}, ${state.condition}${held < 0 ? "" : `, holds ${film.versions[held].value}`}`;
  const group = draw("g", { class: "node", transform: `translate(${x} ${y})`, "data-slot": node % 8, "data-condition": state.condition, "data-node": film.nodes[node], ...choosable(film, film.nodes[node], [label, ...hidden.map(tagOf)].join(", ")) });
  group.append(draw("circle", { r, class: "body" }), draw("text", { class: "name", dy: -r * (isTall(film.versions[held]) ? 0.42 : 0.27) }, film.nodes[node]));
  // In a race, no copy is marked as old, because that would answer the lesson's question.
  if (held >= 0) group.append(numbered ? numberedCopy(film.versions[held], r) : copy(film, held, showsRace(film) ? 0 : newest(film, event, key), r));
  const word = wordOf(state);
  if (word) group.append(draw("text", { class: "word", dy: r * (isTall(film.versions[held]) ? 0.86 : 0.72) }, word));
  if (order >= 0) group.append(draw("g", { class: "order", transform: `translate(${x > CENTRE + 1 ? r + 8 : -r - 8} 0)` }, draw("circle", { r: 17 }), draw("text", { dy: 8 }, order + 1)));
  // Messages fly between the nodes, so hints lie on the side that faces away from them.
  const [outwards, away] = [y > CENTRE + 1 ? 0 : (x - CENTRE) * 0.3, y < CENTRE - 1 ? -1 : 1];
  const gap = away < 0 && state.clockMillis ? 42 : 22;
  const [size, pitch] = showsRace(film) ? [24, 38] : [20, 30];
  const tagAt = (x, down) => (tagsBeside ? [r + 122, down - 20] : [x, away * (r + gap + down)]);
  hidden.forEach((version, i) => {
    const outdated = version.ballot > 0 && version.ballot < highestBallot(film, event, key).number;
    group.append(moved(chip(tagOf(version), size, { class: "hidden", "data-old": outdated || undefined }), ...tagAt(0, pitch * (i + 1) - 36)));
  });
  notes(film, state, key).forEach((text, i) => group.append(note(text, ...tagAt(outwards, pitch * hidden.length + 36 * i))));
  if (state.clockMillis) group.append(moved(chip(clock(state.clockMillis), 22, { class: "clock" }), r * 0.5, -r - 4));
  return group;
}

const wordOf = ({ condition, disk }) => (disk === "lost" ? "disk lost" : condition !== "up" ? condition : disk === "syncing" ? "to disk…" : disk === "unsynced" ? "not synced" : "");

// The newest version of the key that anybody has, so that older ones can be told from it.
function newest(film, event, key) {
  const seen = film.events[event].states.flatMap((number) => {
    const state = film.states[number];
    return [state.copies[key] ?? -1, ...state.hints.filter((hint) => hint.key === key).map((hint) => hint.version)];
  });
  return Math.max(-1, ...seen.filter((version) => version >= 0).map((version) => film.versions[version].rank));
}

function copy(film, held, rank, r) {
  const version = film.versions[held];
  const old = version.rank < rank && version.value !== "?";
  const attributes = { class: "copy", "data-old": old || undefined, "data-deleted": version.deleted || undefined };
  const values = siblingsOf(version.value);
  if (values.length > 1) {
    const lines = [values[0], values.length > 2 ? `${values.length - 1} more` : values[1]];
    return draw("g", { class: "siblings" }, draw("title", {}, `Siblings: ${values.join(", ")}`), ...lines.map((line, i) => moved(chip(shortened(line, LINE), Math.min(22, 190 / line.length), attributes), 0, r * (0.44 * i - 0.06))));
  }
  const value = chip(version.value, Math.min(version.timestamp ? 24 : 27, 190 / version.value.length), attributes);
  if (!version.timestamp) return moved(value, 0, r * 0.2);
  return draw("g", {}, moved(value, 0, -r * 0.03), draw("text", { class: "timestamp", dy: r * 0.53 }, timestampText(version.timestamp)));
}

// A value that contains " + " itself is written with another space.
export const siblingsOf = (label) => label.split(" + ");

// Whether a copy takes two lines.
const isTall = (version) => version && (version.timestamp || siblingsOf(version.value).length > 1);

// Two values beside each other, each in its own frame.
export function drawSiblings(values, size, y) {
  const chips = values.map((value) => chip(value, size * 0.85, { class: "sibling" }));
  const [left, right] = chips.map((one) => +one.firstChild.getAttribute("width"));
  return draw("g", { class: "heard" }, moved(chips[0], -right / 2 - 2, y), moved(chips[1], left / 2 + 2, y));
}

export const versionName = ({ rank }) => `v${rank}`;

function numberedCopy(version, r) {
  const text = `${shortened(version.value, 8)} ${versionName(version)}`;
  return moved(chip(text, Math.min(25, 185 / text.length), { class: "copy" }), 0, r * 0.2);
}

// A proposal belongs to the last ballot that its node has opened.
function numberedProposal(film, proposal, event, key) {
  const number = lastBallotOf(film, proposal.writer, highestBallot(film, event, key).number);
  return { ...proposal, value: proposal.value.replace("proposal", `proposal ${number}`) };
}

export const lastBallotOf = (film, node, atMost) => Math.max(...film.versions.filter(({ ballot, writer }) => writer === node && ballot <= atMost).map(({ ballot }) => ballot));

// The key's ballot and, until it is cleared, its proposal.
export function hiddenCells(film, state, key) {
  const held = film.keys.map(({ clientKey }, i) => clientKey === key && film.versions[state.copies[i]]);
  return held.filter((version) => version && !version.deleted);
}

const tagOf = ({ value, ballot, writer }) => shortened(ballot ? `ballot ${ballot} by ${writer}` : value, 24);

export function highestBallot(film, event, key) {
  const numbers = film.events[event].states.flatMap((state) => hiddenCells(film, film.states[state], key)).map(({ ballot }) => ballot).filter(Boolean);
  const number = Math.max(0, ...numbers);
  return { number, holders: numbers.filter((held) => held === number).length };
}

const notes = (film, state, key) => state.hints.filter((hint) => hint.key === key).slice(0, 2).map((hint) => `for ${film.nodes[hint.target]}: ${shortened(film.versions[hint.version].value, 20)}`);

function note(text, x, y) {
  const width = text.length * 12.4 + 22;
  return draw("g", { class: "hint", transform: `translate(${x} ${y})` }, draw("path", { d: `M${-width / 2} -16H${width / 2 - 10}L${width / 2} -6V16H${-width / 2}Z` }), draw("text", { dy: 7 }, text));
}

function moved(element, x, y) {
  element.setAttribute("transform", `translate(${x} ${y})`);
  return element;
}

function clock(millis) {
  const size = Math.abs(millis);
  const much = size >= 3.6e6 ? `${Math.round(size / 3.6e6)} h` : size >= 6e4 ? `${Math.round(size / 6e4)} min` : `${(size / 1000).toFixed(1)} s`;
  return `${millis > 0 ? "+" : "−"}${much}`;
}
