// What clients saw: a bar for each request, from its question to its answer, and which answers do not fit together.
const LEAST = 0.012; // of the whole width, so that a short request can be seen and hit
const MAX_REPLAY_BARS = 20; // more would have no room for their text

let told;
let bars = [];
let ties = [];

// With sumsUp, the end of the run shows its last contradiction again.
export function showTold(place, verdict, film, event, seek, sumsUp) {
  if (told !== film.told) build(place, film, seek);
  place.hidden = bars.length === 0 || Boolean(film.scenes && bars.length > MAX_REPLAY_BARS);
  bars.forEach((bar) => follow(bar, film, event));
  ties.forEach(({ element, heard }) => (element.hidden = event < heard));
  if (film.scenes === undefined) place.scrollLeft = place.scrollWidth; // on a phone, the bars are a row whose newest is at its end
  const latest = sumsUp && event === film.last ? 0 : Math.max(...bars.map(({ end }) => (end > event ? 0 : end))); // a newer answer ends the talk of an old one
  const { finding } = film; // of a rule's run
  const found = finding.event >= 0 && event >= finding.event ? { ...finding, broken: true } : told.contradictions.findLast((_, i) => event >= ties[i].heard && ties[i].heard >= latest);
  const text = found?.text ?? "";
  if (verdict.textContent !== text) verdict.textContent = text;
  verdict.dataset.level = !found ? "" : found.broken ? "broken" : "old";
}

function build(place, film, seek) {
  told = film.told;
  const lanes = [];
  bars = told.requests.map(({ question, answer }, request) => {
    const [asked, heard] = [film.messages[question], film.messages[answer]];
    const end = !heard ? asked.arrived : heard.arrived < 0 ? film.last : heard.arrived;
    const from = asked.sent / film.last;
    const to = Math.max(end / film.last, from + LEAST);
    const free = lanes.findIndex((taken) => taken <= from);
    const lane = free < 0 ? lanes.length : free;
    lanes[lane] = to;
    const element = put(Object.assign(document.createElement("button"), { type: "button", tabIndex: -1 }), from, to, lane);
    element.dataset.slot = asked.to % 8;
    element.addEventListener("click", () => seek(end, request));
    return { element, asked, heard, end, middle: (from + to) / 2 };
  });
  ties = told.contradictions.map(({ before, answered, broken, text }) => {
    const element = put(document.createElement("span"), bars[before].middle, bars[answered].middle, lanes.length);
    element.toggleAttribute("data-broken", broken);
    element.title = text;
    return { element, heard: bars[answered].end };
  });
  place.style.setProperty("--lanes", lanes.length);
  place.toggleAttribute("data-many", lanes.length > 2);
  place.replaceChildren(...[...bars, ...ties].map(({ element }) => element));
  if (bars.length) bars[0].element.tabIndex = 0;
  place.onkeydown = walk;
}

function put(element, from, to, lane) {
  for (const [name, value] of Object.entries({ from, to, lane })) element.style.setProperty(`--${name}`, value);
  return element;
}

// Before its time nobody learns what will be asked, since a lesson may ask for a guess.
function follow({ element, asked, heard, end }, film, event) {
  const state = event < asked.arrived && !film.scenes ? "later" : event < end ? "asked" : heard?.kind ?? "no";
  if (element.dataset.state === state) return;
  element.dataset.state = state;
  const answer = state === "asked" ? "…" : heard?.label ?? "no answer";
  const client = film.clientOf(asked);
  element.replaceChildren(Object.assign(document.createElement("bdi"), { textContent: state === "later" ? "" : `${asked.label} → ${answer}` }));
  element.title = state === "later" ? "a later request" : `${client && `${client} to `}${film.nodes[asked.to]}: ${asked.text} → ${state === "asked" ? "…" : heard?.text ?? "no answer"}`;
}

// One stop for the tabulator; the arrows go from bar to bar.
function walk(event) {
  const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
  if (!step) return;
  event.preventDefault();
  event.stopPropagation();
  const at = bars.findIndex(({ element }) => element === event.target);
  const next = bars[at + step];
  if (!next) return;
  event.target.tabIndex = -1;
  next.element.tabIndex = 0;
  next.element.focus();
}
