// @ts-check
// Draws a state of the player. It changes no state: what the visitor presses becomes an event.
import { list, showPins } from "./acts.js";
import { showBeliefs } from "./beliefs.js";
import { showDifferences, showReason } from "./explanation.js";
import { showGuess } from "./guess.js";
import { showHistory } from "./history.js";
import { showKnobs } from "./knobs.js";
import { showLog } from "./log.js";
import { turnsByEvent } from "./modes.js";
import { NO_RING, showsLog, showsRace } from "./places.js";
import { showResult } from "./puzzle.js";
import { showEnd, timeOfDay } from "./replay.js";
import { Stage } from "./stage.js";
import { asks, isMidway, isTrial, keysOf } from "./state.js";
import { showTimestamps } from "./timestamps.js";
import { showTold } from "./told.js";

/** @import { Film, State } from "./state.js" */

/**
 * What the parts that the view draws do when they are pressed.
 * @typedef {object} Controls
 * @property {(event: import("./transitions.js").PlayerEvent) => void} send
 * @property {(target: Element) => void} openMenu
 * @property {(settings: Record<string, string>) => void} moveSliders
 */

/** The number of lines about one event that have room below the time line. */
const MAX_LINES = 3;

/**
 * Returns an element that simulate.html has.
 * @template {HTMLElement} [T=HTMLElement]
 * @param {string} id
 */
export const find = (id) => /** @type {T} */ (document.getElementById(id));

/**
 * Shows a sentence below the time line, until the moment changes.
 * @param {string} sentence
 */
export function say(sentence) {
  find("event").textContent = sentence;
}

/** On a phone, the picture and its sentence fill the window. The menu, the tables and "Try it" are below them. */
export function scrollToPicture() {
  if ("byStep" in find("player").dataset) find("stage").scrollIntoView({ block: matchMedia("(max-width: 480px)").matches ? "start" : "nearest" });
  find("title").parentElement?.scrollTo({ top: 0 });
}

export class View {
  /** @type {{ state: State, film: Film } | undefined} What the page shows, so that only the parts that differ are drawn again. */
  #drawn;
  #controls;
  #trialQuestion;
  #stage;

  /**
   * @param {Controls} controls
   * @param {string | undefined} trialQuestion
   */
  constructor(controls, trialQuestion) {
    this.#controls = controls;
    this.#trialQuestion = trialQuestion;
    this.#stage = new Stage(find("stage"), say, controls.openMenu, (/** @type {number} */ request) => this.#explain(request));
    find("log").addEventListener("toggle", () => this.#drawn && this.#drawLog(this.#drawn.state, this.#drawn.film));
  }

  /**
   * @param {State} state
   * @param {Film} film
   */
  draw(state, film) {
    const before = this.#drawn?.film === film ? this.#drawn.state : undefined;
    this.#drawn = { state, film };
    const event = Math.floor(state.moment);
    const otherStep = !before || before.step !== state.step || before.guesses !== state.guesses || isAsking(before) !== isAsking(state);
    const otherEvent = !before || Math.floor(before.moment) !== event || before.key !== state.key;
    // After a change that has failed, the sliders return to the run that is shown.
    if (!before || (before.loading && !state.loading)) this.#drawRun(state, film);
    if (otherStep) this.#drawStep(state, film);
    if (otherEvent) this.#drawEvent(state, film);
    if (otherStep || otherEvent) this.#drawLog(state, film);
    if (before?.activity !== state.activity) find("play").textContent = state.activity.is === "playing" ? "Pause" : "Play";
    find("midway").hidden = !isMidway(state, film);
    this.#stage.show(film, state.moment, { race: "", ...film.steps[state.step] }, state.key);
    showReason(film, event, state.request);
  }

  /**
   * @param {State} state
   * @param {Film} film
   */
  #drawRun({ mode, shownRun, trialPart }, film) {
    const player = find("player");
    delete player.dataset.waiting;
    player.toggleAttribute("data-race", showsRace(film));
    player.toggleAttribute("data-log", showsLog(film));
    player.toggleAttribute("data-by-step", mode.stopsAtSteps);
    find("moment").setAttribute("max", `${film.last}`);
    const keys = keysOf(film);
    find("key").replaceChildren(...keys.map(({ name }, i) => new Option(name, `${i}`, false, i === this.#drawn?.state.key)));
    find("key-choice").hidden = keys.length < 2;
    showKnobs(find("knobs"), film, this.#controls.moveSliders);
    showPins(new URLSearchParams(shownRun ?? ""), film);
    find("trial").hidden = !trialPart || isTrial(shownRun);
    find("trying").textContent = isTrial(shownRun) ? (this.#trialQuestion ?? "") : "";
    if (isTrial(shownRun)) find("knobs").hidden = true;
  }

  /**
   * @param {State} state
   * @param {Film} film
   */
  #drawStep(state, film) {
    const step = film.steps[state.step];
    const isLast = state.step === film.steps.length - 1;
    const asking = isAsking(state);
    find("sentence").textContent = (asking ? step.question : step.text).replace(/([NRW]) ([=+]) /g, "$1\u00a0$2\u00a0");
    find("player").toggleAttribute("data-no-ring", step.marks === NO_RING);
    find("usually").textContent = step.usually && `The usual text, without your change: “${step.usually}”`;
    showDifferences(asking ? [] : (step.differences ?? []), (/** @type {number} */ request) => this.#explain(request, step.to));
    // The frame of an old copy would give the answer away. In "Try it", it would do so a step before the question.
    find("player").toggleAttribute("data-undecided", asking || (isTrial(state.shownRun) && !isLast && asks(state, film.steps[state.step + 1])));
    if (!turnsByEvent(state.mode, film)) drawPlace(state.step, film.steps.length - 1, asking);
    if (state.mode.real) showEnd(isLast);
    find("end").hidden = !state.mode.scripted || !isLast || asking;
    showGuess(find("guess"), step, asking, state.guesses[step.question], (/** @type {string} */ choice) => {
      this.#controls.send({ type: "guess", choice });
      find("guess").scrollIntoView({ block: "nearest" });
    });
    if (asking) find("guess").scrollIntoView({ block: "nearest" });
  }

  /**
   * @param {State} state
   * @param {Film} film
   */
  #drawEvent({ mode, moment, step, key, shownRun }, film) {
    const event = Math.floor(moment);
    const { micros, texts } = film.events[event];
    // The last event of a step only marks its end.
    const all = mode.scripted && !texts.length && event > film.steps[step].from + 1 ? film.events[event - 1].texts : texts;
    const lines = all.length > MAX_LINES ? [...all.slice(0, MAX_LINES), "…"] : all;
    say(lines.join(" · "));
    find("clock").textContent = clock(film, micros);
    Object.assign(find("key"), { selectedIndex: key });
    Object.assign(find("moment"), { value: event }).setAttribute("aria-valuetext", `${clock(film, micros)}: ${lines.join(", ")}`);
    if (turnsByEvent(mode, film)) drawPlace(event, film.last, false);
    const place = find("beliefs");
    if (!showHistory(place, film, event, key) && !showTimestamps(place, film, event)) showBeliefs(place, film, event);
    showTold(find("told"), find("verdict"), film, event, (/** @type {number} */ end, /** @type {number} */ request) => this.#explain(request, end), !mode.scripted);
    if (mode.hasGoal) showResult(film, event, list(new URLSearchParams(shownRun ?? ""), "do").length);
  }

  /**
   * @param {State} state
   * @param {Film} film
   */
  #drawLog(state, film) {
    const seek = (/** @type {number} */ event) => this.#controls.send({ type: "seek", event });
    if (find("log").hasAttribute("open")) showLog(find("log"), film, film.steps[state.step], Math.floor(state.moment), seek, isAsking(state));
  }

  /**
   * @param {number} request
   * @param {number} [event] the event to go to first
   */
  #explain(request, event) {
    this.#controls.send({ type: "explain", request, event });
    find("why").scrollIntoView({ block: "nearest" });
  }
}

/** @param {State} state */
const isAsking = ({ activity }) => activity.is === "asking";

/**
 * @param {number} place
 * @param {number} last
 * @param {boolean} asking
 */
function drawPlace(place, last, asking) {
  find("count").textContent = `${place + 1} of ${last + 1}`;
  find("count").parentElement?.toggleAttribute("hidden", last === 0);
  find("back").toggleAttribute("disabled", place === 0);
  find("next").toggleAttribute("disabled", place === last && !asking);
}

/**
 * @param {Film} film
 * @param {number} micros
 */
function clock(film, micros) {
  if (film.startMillis) return timeOfDay(film, micros);
  return micros < 1e6 ? `${(micros / 1000).toFixed(1)} ms` : `${(micros / 1e6).toFixed(3)} s`;
}
