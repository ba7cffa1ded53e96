// Shows what differs from the usual run, and why a request got its answer.
const find = (id) => document.getElementById(id);

/** The request that #why shows now. */
let shown;

function element(name, properties, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

const row = (subject, ...cells) => element("tr", {}, element("th", { scope: "row" }, subject), ...cells);
const cell = (...children) => element("td", {}, ...children);

/** Fills the table of a step. `press` gets the index of a request. */
export function showDifferences(differences, press) {
  const button = ({ changed, request }) => element("button", { type: "button", title: "Why this answer?", onclick: () => press(request) }, changed);
  find("differences").hidden = differences.length === 0;
  find("differences").tBodies[0].replaceChildren(...differences.map((one) => row(one.subject, cell(one.usual), cell(one.request < 0 ? one.changed : button(one)))));
}

/** Shows the reason for the chosen request, once its coordinator has answered, or once its answer is known to break a promise. */
export function showReason(film, event, chosen) {
  const request = film.told.requests[chosen];
  const answer = film.messages[request?.answer];
  const place = find("why");
  place.hidden = !request || event < (chosen === film.finding.request ? film.finding.event : (answer?.sent ?? film.messages[request.question].arrived));
  if (place.hidden || shown === request) return;
  shown = request;
  const question = film.messages[request.question];
  const coordinator = film.nodes[question.to];
  const rounds = request.rounds ?? []; // older replays lack this field
  const result = request.why && answer.kind === "no" ? answer.label : answer?.text; // the text of a refusal is the reason
  const heading = `${request.client || "The client"} to ${coordinator}: ${question.text} → ${result ?? "there is no answer"}`;
  const reason = request.why || (rounds.length ? "" : withoutRounds(film, request, coordinator));
  place.replaceChildren(element("h2", {}, heading), ...(reason ? [element("p", {}, reason)] : []), ...rounds.map(tableOf));
}

function tableOf({ title, quorum, replies }) {
  // Replays before 2.2.0 have no sentence, but the quorum of each round.
  const count = quorum === undefined ? "" : `Counted: ${replies.filter(({ counted }) => counted).length}.${quorum && ` Needed: ${quorum}.`}`;
  const caption = [title && `${title}.`, count].filter(Boolean).join(" ");
  const rows = replies.map(({ node, answer, meaning, counted }) => row(node, cell(element("b", {}, answer), ` ${meaning}`), element("td", { className: "counted" }, counted ? "✓ counted" : "")));
  return element("table", {}, ...(caption ? [element("caption", {}, caption)] : []), element("tbody", {}, ...rows));
}

function withoutRounds(film, request, coordinator) {
  const [question, answer] = [film.messages[request.question], film.messages[request.answer]];
  if (answer && answer.label !== "silence") return film.scenes ? "This replay does not include the replies that counted." : `${coordinator} has asked no other node.`;
  const conditions = film.events.slice(question.arrived, (answer?.sent ?? film.last) + 1).map(({ states }) => film.states[states[question.to]].condition);
  if (conditions[0] === "down") return `${coordinator} was down, so the request has not reached it.`;
  const cause = conditions.find((condition) => condition !== "up");
  return `${cause ? `${coordinator} was ${cause} before it could answer.` : `${coordinator} has not answered in time.`}${question.kind === "write" ? " The client cannot tell whether the write is stored." : ""}`;
}
