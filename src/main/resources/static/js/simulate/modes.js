// @ts-check
// The rules in which a lesson, a puzzle, a replay and a free run differ.

/**
 * @typedef {object} Mode
 * @property {boolean} scripted whether each event belongs to one step, whose text is about the end of that step
 * @property {boolean} stopsAtSteps whether playing ends with the step, instead of with the run
 * @property {boolean} hurries whether a long step plays faster
 * @property {boolean} hasGoal whether the visitor has a limited number of changes to reach a goal
 * @property {boolean} real whether real nodes have made the recording, so that nobody can change it
 * @property {boolean} keepsPlace whether the address names the step and the moment
 */

/** @type {Mode} An experiment, a seed, or the run of a visitor's rule. */
const FREE = { scripted: false, stopsAtSteps: false, hurries: false, hasGoal: false, real: false, keepsPlace: true };
/** @type {Mode} */
const LESSON = { ...FREE, scripted: true, stopsAtSteps: true, hurries: true };
/** @type {Mode} */
const PUZZLE = { ...FREE, hurries: true, hasGoal: true };
/** @type {Mode} */
const REPLAY = { ...FREE, stopsAtSteps: true, hurries: true, real: true };
/** @type {Mode} A reload shows the newest failure of the course, which is another recording. */
const COURSE = { ...REPLAY, keepsPlace: false };

/**
 * @param {URLSearchParams} address
 * @returns {Mode}
 */
export function modeOf(address) {
  if (address.has("replay")) return address.get("replay") === "course" ? COURSE : REPLAY;
  if (address.has("lesson") && address.get("lesson") !== "own") return LESSON;
  return address.has("puzzle") ? PUZZLE : FREE;
}

/**
 * Whether Next and Back move by one event. They do in a failed run of the course, whose steps are only its few actions.
 * @param {Mode} mode
 * @param {import("./state.js").Film} film
 */
export const turnsByEvent = (mode, film) => mode.real && film.finding.event >= 0;
