// @ts-check
// What each event does to the state of the player. These functions are pure: they touch neither the page nor the address.
import { turnsByEvent } from "./modes.js";
import { asks, isMidway, isTrial, keysOf, runOf, wantedBy } from "./state.js";

/** @import { Arrival, Film, State, Step } from "./state.js" */

/**
 * "changed" has the address of another run, and "navigated" the address to which the browser's Back or Forward has led.
 * With "loaded", the film is that of the wanted run.
 * @typedef {{ type: "next" | "back" | "next event" | "previous event" | "play" | "halt" | "failed" }
 *   | { type: "seek", event: number }
 *   | { type: "tick", millis: number }
 *   | { type: "guess", choice: string }
 *   | { type: "key", key: number }
 *   | { type: "explain", request: number, event?: number }
 *   | { type: "calm", calm: boolean }
 *   | { type: "changed", address: URLSearchParams, show: Exclude<Arrival["show"], "link"> }
 *   | { type: "navigated", search: string }
 *   | { type: "loaded", addsKey: boolean }} PlayerEvent
 */

/** The time in ms after which a step that hurries is over. */
const LONGEST_STEP = 9000;
/** The number of events that are played before the one that a broken rule is about. */
const LEAD_IN = 6;
/** @type {State["activity"]} */
const STILL = { is: "still" };

/**
 * @param {State} state
 * @param {Film} film the recording that is shown
 * @param {PlayerEvent} event
 * @returns {State}
 */
export function transition(state, film, event) {
  switch (event.type) {
    case "next":
      if (state.activity.is === "asking") return answer(state, film, undefined);
      return turnsByEvent(state.mode, film) ? seek(state, film, Math.floor(state.moment) + 1) : go(state, film, state.step + 1);
    case "back":
      return turnsByEvent(state.mode, film) ? seek(state, film, Math.ceil(state.moment) - 1) : goToEnd(state, film, state.step - 1);
    case "next event":
      return seek(state, film, Math.floor(state.moment) + 1);
    case "previous event":
      return seek(state, film, Math.ceil(state.moment) - 1);
    case "seek":
      return seek(state, film, event.event);
    case "play":
      return playOrPause(state, film);
    case "halt":
      return halt(state);
    case "tick":
      return tick(state, film, event.millis);
    case "guess":
      return state.activity.is === "asking" ? answer(state, film, event.choice) : state;
    case "key":
      return { ...state, key: event.key };
    case "explain":
      return { ...(event.event === undefined ? state : seek(state, film, event.event)), request: event.request };
    case "calm":
      return { ...state, calm: event.calm };
    case "changed":
      return change(state, film, event.address, event.show);
    case "navigated":
      return { ...halt(state), ...wantedBy(event.search, state.trialPart) };
    case "loaded":
      return arrive(state, film, event.addsKey);
    case "failed":
      return { ...state, run: state.shownRun ?? state.run, loading: null };
  }
}

// ---- steps and moments

/**
 * Begins a step: asks its question, or plays it.
 * @param {State} state
 * @param {Film} film
 * @param {number} wanted
 * @returns {State}
 */
function go(state, film, wanted) {
  const step = within(wanted, film.steps.length - 1);
  const { from, to } = film.steps[step];
  if (asks(state, film.steps[step])) return { ...enter(state, film, step), moment: from, activity: { is: "asking" }, request: -1 };
  if (state.calm || from >= to) return goToEnd(state, film, step);
  return { ...enter(state, film, step), moment: from, activity: { is: "playing", until: to } };
}

/**
 * @param {State} state
 * @param {Film} film
 * @param {number} wanted
 * @returns {State}
 */
function goToEnd(state, film, wanted) {
  const step = within(wanted, film.steps.length - 1);
  return { ...enter(state, film, step), moment: film.steps[step].to, activity: STILL };
}

/**
 * Stands still at an event. The steps of a replay can overlap, so a step is kept as long as it has the event.
 * @param {State} state
 * @param {Film} film
 * @param {number} event
 * @param {number} [itsStep] the step that a link names
 * @returns {State}
 */
function seek(state, film, event, itsStep) {
  const moment = within(event, film.last);
  const { from, to } = film.steps[state.step];
  let step = stepAt(film, moment);
  if (!state.mode.scripted && itsStep !== undefined && film.steps[itsStep]) step = itsStep;
  else if (!state.mode.scripted && moment >= from && moment <= to) step = state.step;
  return { ...enter(state, film, step), moment, activity: STILL };
}

/**
 * Chooses a step, with the key that it is about and the reason that it opens.
 * @param {State} state
 * @param {Film} film
 * @param {number} step
 * @returns {State}
 */
function enter(state, film, step) {
  const { key = -1 } = film.scenes?.[step] ?? film.steps[step];
  return { ...state, step, key: key >= 0 ? key : state.key, request: changedRequest(film.steps[step]) ?? film.finding.request ?? -1 };
}

/**
 * Returns the first request that has got another answer than in the original run, because later ones often only follow from it.
 * If there is none, returns the last request in the table.
 * @param {Step} step
 */
function changedRequest({ differences = [] }) {
  const answers = differences.filter(({ request }) => request >= 0);
  return (answers.find(({ kind }) => kind === "OTHER_RESULT") ?? answers.at(-1))?.request;
}

/**
 * Keeps the guess for the question that is asked, and shows its step.
 * @param {State} state
 * @param {Film} film
 * @param {string | undefined} choice undefined if the visitor skips the question
 */
function answer(state, film, choice) {
  const { question, solution } = film.steps[state.step];
  const guess = choice === undefined ? {} : { choice, solution };
  return go({ ...state, guesses: { ...state.guesses, [question]: guess } }, film, state.step);
}

/**
 * @param {State} state
 * @returns {State}
 */
const halt = (state) => (state.activity.is === "playing" ? { ...state, activity: STILL } : state);

/**
 * @param {State} state
 * @param {Film} film
 * @returns {State}
 */
function playOrPause(state, film) {
  if (state.activity.is === "asking") return answer(state, film, undefined);
  if (state.activity.is === "playing") return halt(state);
  const { from, to } = state.mode.stopsAtSteps ? film.steps[state.step] : { from: 0, to: film.last };
  return { ...state, moment: state.moment >= to ? from : state.moment, activity: { is: "playing", until: to } };
}

/**
 * @param {State} state
 * @param {Film} film
 * @param {number} millis the time that has passed, at the chosen speed
 * @returns {State}
 */
function tick(state, film, millis) {
  const { mode, activity } = state;
  if (activity.is !== "playing") return state;
  const { from, to } = film.steps[state.step];
  const hurry = mode.hurries ? Math.max(1, (film.timeOf(to) - film.timeOf(from)) / LONGEST_STEP) : 1;
  const moment = Math.min(activity.until, film.momentOf(film.timeOf(state.moment) + millis * hurry));
  const step = mode.stopsAtSteps ? state.step : stepAt(film, moment);
  return { ...(step === state.step ? state : enter(state, film, step)), moment, activity: moment < activity.until ? activity : STILL };
}

// ---- other runs

/**
 * @param {State} state
 * @param {Film} film
 * @param {URLSearchParams} address
 * @param {Exclude<Arrival["show"], "link">} show
 * @returns {State}
 */
function change(state, film, address, show) {
  const halted = halt(state);
  const run = runOf(address, state.trialPart);
  // A trial is a story of its own, so no moment of it corresponds to one of the lesson.
  if (isTrial(state.shownRun) && !isTrial(run)) return { ...halted, run, loading: { show: "first step" } };
  const { micros } = film.events[Math.floor(state.moment)];
  return { ...halted, run, loading: show === "same time" ? { show, micros, midway: isMidway(halted, film) } : { show } };
}

/**
 * Shows the run that has just loaded.
 * @param {State} waiting
 * @param {Film} film
 * @param {boolean} addsKey whether the run has a key that the run before it had not
 * @returns {State}
 */
function arrive(waiting, film, addsKey) {
  const arrival = waiting.loading ?? { show: "same step" };
  const lastKey = keysOf(film).length - 1;
  const lastStep = film.steps.length - 1;
  const state = { ...waiting, shownRun: waiting.run, loading: null, step: within(waiting.step, lastStep), key: within(addsKey ? lastKey : waiting.key, lastKey) };
  switch (arrival.show) {
    case "link":
      return followLink(state, film, arrival);
    case "same time": {
      const event = eventAt(film, arrival.micros);
      return state.mode.scripted && !arrival.midway ? go(state, film, stepAt(film, event)) : seek(state, film, event, state.step);
    }
    case "same step":
      return go(state, film, state.step);
    case "first step":
      return go(state, film, 0);
    case "last step":
      return go(state, film, lastStep);
    case "difference":
      return go(state, film, firstDifference(state, film));
    case "finding": {
      const until = film.finding.event;
      return state.calm || until <= 0 ? seek(state, film, until) : { ...seek(state, film, until - LEAD_IN), activity: { is: "playing", until } };
    }
  }
}

/**
 * @param {State} state
 * @param {Film} film
 * @param {Extract<Arrival, { show: "link" }>} link
 */
function followLink(state, film, link) {
  const { event, millis } = link;
  const step = link.step === undefined ? undefined : Math.floor(link.step);
  if (state.mode.scripted && step !== undefined && film.steps[step]) {
    // A link of another release can have an event that is no longer part of its step.
    if (event === undefined || Math.floor(event) <= film.steps[step].from) return go(state, film, step);
    if (event > film.steps[step].to) return goToEnd(state, film, step);
  }
  if (event !== undefined) return seek(state, film, Math.floor(event), step);
  if (millis !== undefined) return seek(state, film, eventAt(film, millis * 1000));
  if (turnsByEvent(state.mode, film)) return seek(state, film, film.finding.event, step);
  return go(state, film, step ?? film.scenes?.findLastIndex(({ latestFault }) => latestFault) ?? 0);
}

/**
 * Returns the first step that differs from the original run. If none does although a part is disabled, the last step says so.
 * @param {State} state
 * @param {Film} film
 */
function firstDifference({ mode, run, step }, film) {
  const first = film.steps.findIndex(({ usually, differences = [] }) => usually || differences.some(({ kind }) => kind !== "SETTING"));
  if (first >= 0) return first;
  return mode.scripted && new URLSearchParams(run).has("without") ? film.steps.length - 1 : step;
}

/**
 * @param {Film} film
 * @param {number} moment
 */
const stepAt = (film, moment) => Math.max(0, film.steps.findLastIndex(({ from }) => from < moment));

/**
 * @param {Film} film
 * @param {number} time in microseconds
 */
const eventAt = (film, time) => film.events.findLastIndex(({ micros }) => micros <= time);

/**
 * @param {number} index
 * @param {number} last
 */
const within = (index, last) => Math.max(0, Math.min(last, index));
