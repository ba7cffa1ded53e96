// @ts-check
// The state of the player. The address is a function of the state, and the state at a start is a function of the address.
import { modeOf } from "./modes.js";

/**
 * A row of the table that compares a step with the original run; see Recording.Difference.
 * @typedef {{ kind: "SETTING" | "SAME_RESULT" | "OTHER_RESULT" | "STATE", request: number }} Difference
 */

/**
 * @typedef {object} Step
 * @property {number} from the last event before the step
 * @property {number} to
 * @property {string} text
 * @property {string} question empty if the step asks none
 * @property {string[]} choices
 * @property {string} [solution]
 * @property {string} usually
 * @property {Difference[]} [differences]
 * @property {number} [key] the key that the text is about, or -1
 * @property {number} marks
 * @property {boolean} trees
 * @property {string} [race]
 */

/**
 * The parts of a recording that the player itself reads; film.js makes it.
 * @typedef {object} Film
 * @property {Step[]} steps
 * @property {{ micros: number, texts: string[] }[]} events
 * @property {{ name: string, clientKey?: number }[]} keys
 * @property {{ key: number, latestFault?: boolean }[]} [scenes] what each step of a replay is about
 * @property {{ event: number, request?: number }} finding where a goal is reached or a promise is broken; the event is -1 if nowhere
 * @property {number} [startMillis] the time of day at which a replay begins
 * @property {number} last the last event
 * @property {(moment: number) => number} timeOf how long it takes to play up to a moment
 * @property {(time: number) => number} momentOf
 */

/**
 * What to show once a run has loaded.
 * @typedef {{ show: "link", step?: number, event?: number, millis?: number }
 *   | { show: "same time", micros: number, midway: boolean }
 *   | { show: "same step" | "first step" | "last step" | "difference" | "finding" }} Arrival
 */

/** @typedef {{ choice?: string, solution?: string }} Guess A question that was skipped has no choice. */

/**
 * @typedef {object} State
 * @property {import("./modes.js").Mode} mode
 * @property {string} run the run that is wanted: the address without the place in it
 * @property {string | null} shownRun the run whose recording is shown; null before the first one
 * @property {Arrival | null} loading null once the wanted run is shown
 * @property {number} step
 * @property {number} moment the number of an event, and how far it is to the next one
 * @property {{ is: "still" } | { is: "asking" } | { is: "playing", until: number }} activity
 * @property {number} key the key that the picture shows
 * @property {number} request the request whose reason is shown, or -1
 * @property {Record<string, Guess>} guesses by question, because a change can move a step. They are not in the address
 * @property {string | undefined} trialPart the part of the nodes that "Try it" disables in this lesson
 * @property {boolean} calm whether the visitor has asked for reduced motion
 */

const PLACE = ["step", "event", "at"];

/**
 * Returns the state at a start.
 * @param {string} search the query of the address
 * @param {Pick<State, "guesses" | "trialPart" | "calm">} surroundings
 * @returns {State}
 */
export function stateAt(search, surroundings) {
  const mode = modeOf(new URLSearchParams(search));
  return { ...surroundings, ...wantedBy(search, surroundings.trialPart), mode, shownRun: null, step: 0, moment: 0, activity: { is: "still" }, key: 0, request: -1 };
}

/**
 * Returns the run and the place that an address asks for.
 * @param {string} search
 * @param {string | undefined} trialPart
 * @returns {Pick<State, "run" | "loading">}
 */
export function wantedBy(search, trialPart) {
  const address = new URLSearchParams(search);
  const [step, event, millis] = PLACE.map((name) => parseFloat(address.get(name) ?? "")).map((number) => (Number.isFinite(number) ? number : undefined));
  return { run: runOf(address, trialPart), loading: { show: "link", step, event, millis } };
}

/**
 * Returns the run in an address. A trial ends when its part works again.
 * @param {URLSearchParams} address
 * @param {string | undefined} trialPart
 */
export function runOf(address, trialPart) {
  const isTrial = address.getAll("without").some((parts) => parts.split(",").some((part) => part === trialPart));
  return `${new URLSearchParams([...address].filter(([name]) => !PLACE.includes(name) && (name !== "trial" || isTrial)))}`;
}

/** @param {string | null} run */
export const isTrial = (run) => new URLSearchParams(run ?? "").has("trial");

/**
 * Returns the query of the address that shows a state. A change appears in it only once its run has loaded, because it may be invalid.
 * @param {State} state
 * @param {boolean} [codeIsReplaced] whether the visitor has edited the function that was run, so that a link must not have it
 */
export function addressOf(state, codeIsReplaced = false) {
  const address = new URLSearchParams(state.loading?.show === "link" ? state.run : (state.shownRun ?? state.run));
  for (const [name, value] of Object.entries(placeOf(state))) if (value !== undefined) address.set(name, `${value}`);
  if (codeIsReplaced) for (const name of ["code", "run", ...PLACE]) address.delete(name);
  return `?${address}`.replaceAll("%3A", ":").replaceAll("%2C", ",");
}

/** @param {State} state */
function placeOf({ mode, loading, step, moment, activity }) {
  if (loading?.show === "link") return { step: loading.step, event: loading.event, at: loading.millis };
  if (!mode.keepsPlace) return {};
  // Without an event, a link asks the step's question, or plays the step from its beginning.
  const fromItsBeginning = activity.is === "asking" || (activity.is === "playing" && mode.stopsAtSteps);
  return { step, event: fromItsBeginning ? undefined : Math.floor(moment) };
}

/**
 * Whether a step has a question that the visitor has neither answered nor skipped.
 * @param {State} state
 * @param {Step} step
 */
export const asks = ({ guesses }, { question }) => question !== "" && !Object.hasOwn(guesses, question);

/**
 * Whether a lesson stands still before the end of a step, whose sentence is about that end.
 * @param {State} state
 * @param {Film} film
 */
export const isMidway = ({ mode, activity, moment, step }, film) => mode.scripted && activity.is === "still" && moment < film.steps[step].to;

/**
 * Returns the keys of clients. Ballots and proposals are shown with their key.
 * @param {Film} film
 */
export const keysOf = (film) => film.keys.filter(({ clientKey = -1 }) => clientKey < 0);
