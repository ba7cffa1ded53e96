// The picture at one moment: drawn anew after each event, while messages move in between.
import { drawDisk } from "./disk.js";
import { Messages } from "./messages.js";
import { drawNode, drawSiblings, siblingsOf } from "./nodes.js";
import { RACE_SIZE, placeOf, placeOfClient, placeOfCross, shownNodes, showsRace } from "./places.js";
import { drawRace, hasBallots, startOfRace } from "./race.js";
import { drawRing } from "./ring.js";
import { draw, explainable, shortened } from "./svg.js";
import { drawTrees } from "./trees.js";

export class Stage {
  constructor(place, choose, open, explain) {
    this.layers = Object.fromEntries(["back", "nodes", "messages", "client"].map((name) => [name, draw("g", { class: name })]));
    this.messages = new Messages(this.layers.messages, choose, open);
    this.picture = draw("svg", { role: "group", "aria-label": "The nodes and their messages" }, ...Object.values(this.layers));
    place.replaceChildren(this.picture);
    const pressed = ({ target }) => target.closest("[data-act], [data-request]");
    const press = (part) => ("act" in part.dataset ? open(part) : explain(+part.dataset.request));
    this.picture.addEventListener("click", (event) => pressed(event) && press(pressed(event)));
    this.picture.addEventListener("keydown", (event) => {
      if (!pressed(event) || ![" ", "Enter"].includes(event.key)) return;
      event.preventDefault();
      press(pressed(event));
    });
  }

  show(film, moment, { marks, trees, race }, key) {
    const event = Math.floor(moment);
    const drawn = `${event} ${marks} ${trees} ${key} ${race}`;
    if (film !== this.film || drawn !== this.drawn) {
      Object.assign(this, { film, drawn });
      this.picture.setAttribute("viewBox", showsRace(film) ? `0 0 ${RACE_SIZE.width} ${RACE_SIZE.height}` : "0 0 800 800");
      if (trees && film.comparisons[0]?.event <= event) this.drawTrees(event);
      else this.drawNodes(event, marks, key, showsRace(film) && race);
    }
    this.messages.move(moment);
  }

  drawTrees(event) {
    this.layers.back.replaceChildren(drawTrees(this.film, event));
    this.layers.nodes.replaceChildren();
    this.messages.flying = [];
    this.layers.messages.replaceChildren();
    this.layers.client.replaceChildren();
  }

  drawNodes(event, marks, key, race) {
    const { film } = this;
    const ring = film.events[event].ring;
    const owners = race ? [] : film.rings[ring].orders[key].slice(0, film.quorums.n).slice(0, Math.max(0, marks - 1));
    const nodes = shownNodes(film, event);
    const focused = this.picture.contains(document.activeElement) && document.activeElement.dataset.act;
    this.layers.back.replaceChildren(race ? drawRace(film, event, race, key) : drawRing(film, ring, key, marks), drawDisk(film, event), ...ways(film, nodes), ...cuts(film, event, nodes));
    this.layers.client.replaceChildren(...clients(film, event, race ? startOfRace(film, race) : -1)); // above the messages, which would hide its answer
    this.layers.nodes.replaceChildren(...nodes.map((node) => drawNode(film, node, event, key, owners, race && hasBallots(film, race, key))));
    if (typeof focused === "string") this.picture.querySelector(`[data-act="${focused}"]`)?.focus();
    this.messages.begin(film, event);
  }
}

// Beside clients with names, the one without a name appears only until another one acts.
function clients(film, event, since) {
  if (!film.messages.some((message) => message.from < 0)) return [];
  const arrived = film.messages.filter((message) => (message.from < 0 || message.to < 0) && message.arrived > since && message.arrived <= event);
  const last = (name) => arrived.findLast((message) => film.clientOf(message) === name);
  const unnamed = film.clients.length === 0 || (last("") && (last("").from < 0 || last("") === arrived.at(-1)));
  return [...film.clients, ...(unnamed ? [""] : [])].map((name) => client(film, name, last(name)));
}

// The client, with the answer that it got last.
function client(film, name, heard) {
  const { x, y } = placeOfClient(film, name);
  const place = { class: "client", "data-client": name || undefined, transform: `translate(${x} ${y}) scale(${showsRace(film) ? 1.2 : 1})` };
  const body = (width, height) => draw("rect", { x: -width / 2, y: -height / 2, width, height, rx: 30 });
  if (!heard || heard.to >= 0) return draw("g", place, body(84, 64), draw("text", { dy: 7 }, name || "client"));
  const fault = faultOf(film, heard);
  const label = film.clients.includes(heard.label) ? `“${heard.label}”` : shortened(heard.label, 20);
  const siblings = siblingsOf(heard.label);
  const size = Math.max(20, Math.min(24, 220 / label.length));
  const top = fault ? -18 : -7;
  const request = film.told.requests.findIndex(({ answer }) => film.messages[answer] === heard);
  return draw("g", { ...place, "data-kind": heard.kind, "data-fault": fault, ...explainable(request) },
    body(Math.max(fault ? 96 : 84, label.length * size * 0.62 + 30), fault ? 88 : 64),
    draw("text", { dy: top }, name || "client"),
    siblings.length === 2 && label === heard.label ? drawSiblings(siblings, size, top + 21) : draw("text", { dy: top + 25, class: "heard", "font-size": size }, label),
    fault ? draw("text", { dy: top + 48, class: "fault" }, fault) : "");
}

// Whether an answer is "old", or "wrong" because it breaks a promise. A failed run of the course ends with such an answer, if one is the cause.
function faultOf({ told, messages, scenes, finding }, answer) {
  if (scenes && answer.arrived === finding.event) return "wrong";
  const found = told.contradictions.find(({ answered }) => messages[told.requests[answered].answer] === answer);
  return found && (found.broken ? "wrong" : "old");
}

// The ways between nodes, each with room for a finger.
function ways(film, nodes) {
  return nodes.flatMap((i) => nodes.filter((j) => j < i).map((j) => {
    const [from, to] = [placeOf(film, i), placeOf(film, j)];
    const d = `M${from.x} ${from.y}L${to.x} ${to.y}`;
    return draw("g", { class: "way", "data-act": film.scenes ? undefined : `${film.nodes[j]} ${film.nodes[i]}` }, draw("path", { d, class: "room" }), draw("path", { d }));
  }));
}

function cuts(film, event, nodes) {
  const lines = [];
  film.events[event].states.forEach((state, a) => {
    for (const b of film.states[state].cutOff.filter((node) => nodes.includes(node))) {
      if (a > b && film.states[film.events[event].states[b]].cutOff.includes(a)) continue;
      const [from, to] = [placeOf(film, a), placeOf(film, b)];
      const { x, y } = placeOfCross(film, from, to);
      lines.push(draw("g", { class: "cut" }, draw("path", { d: `M${from.x} ${from.y}L${to.x} ${to.y}` }), draw("path", { class: "cross", d: `M${x - 11} ${y - 11}l22 22M${x + 11} ${y - 11}l-22 22` })));
    }
  });
  return lines;
}
