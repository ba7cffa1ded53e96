// @ts-check
// Runs the player: applies each event to its one state, and lets the view, the address and the loaded run follow that state.
import { film as develop } from "./film.js";
import { addressOf, keysOf } from "./state.js";
import { transition } from "./transitions.js";

/** @import { Film, State } from "./state.js" */
/** @import { PlayerEvent } from "./transitions.js" */

/**
 * @typedef {object} Page
 * @property {(run: URLSearchParams) => Promise<unknown>} load returns the recording of a run
 * @property {(state: State, film: Film) => void} draw
 * @property {(arrival: import("./state.js").Arrival) => void} onLoaded
 * @property {(problem: string, isFirst: boolean) => void} onFailed
 * @property {(code: string) => boolean} hasReplaced whether the visitor has edited this function
 * @property {() => number} speed
 */

/** The least time in ms between two changes of the address. Safari takes no more than a hundred in ten seconds. */
const ADDRESS_EVERY = 200;
const GUESSES = "guesses";

/** Returns the guesses of this tab. They are not in the address, so that a shared link does not reveal them. */
export function keptGuesses() {
  try {
    return JSON.parse(sessionStorage.getItem(GUESSES) ?? "{}");
  } catch {
    return {}; // the browser allows no storage
  }
}

/** @param {State["guesses"]} guesses */
function keepGuesses(guesses) {
  try {
    sessionStorage.setItem(GUESSES, JSON.stringify(guesses));
  } catch {
    // Without storage, the guesses last until a reload.
  }
}

export class Player {
  /** @type {Film | undefined} Undefined until the first run has loaded. */
  film;
  state;
  #page;
  #awaitsFrame = false;
  #addressTimer = 0;
  #addressWrittenAt = -Infinity;

  /**
   * @param {State} state
   * @param {Page} page
   */
  constructor(state, page) {
    this.state = state;
    this.#page = page;
  }

  /** Loads the wanted run. If another one is wanted meanwhile, for example because of the browser's Back, the result is dropped. */
  async load() {
    const { run, loading } = this.state;
    /** @type {Film} */
    let film;
    try {
      film = develop(await this.#page.load(new URLSearchParams(run)));
    } catch (error) {
      if (loading !== this.state.loading) return;
      this.send({ type: "failed" });
      return this.#page.onFailed(/** @type {Error} */ (error).message, !this.film);
    }
    if (loading === null || loading !== this.state.loading) return;
    const addsKey = this.film !== undefined && keysOf(film).length > keysOf(this.film).length;
    this.film = film;
    this.send({ type: "loaded", addsKey });
    this.#page.onLoaded(loading);
  }

  /** @param {PlayerEvent} event */
  send(event) {
    if (!this.film) return;
    // A change gets its entry in the history at once, so that Back returns to this moment even while the new run loads.
    const addsEntry = event.type === "changed" && !this.state.loading;
    const before = this.state;
    this.state = transition(before, this.film, event);
    this.#page.draw(this.state, this.film);
    if (addsEntry) {
      this.writeAddress();
      history.pushState(null, "", this.#address());
    }
    // The address of another run cannot wait, or a reload would undo the change that the page already shows.
    if (this.state.shownRun === before.shownRun) this.scheduleAddress();
    else this.writeAddress();
    if (this.state.guesses !== before.guesses) keepGuesses(this.state.guesses);
    if (this.state.loading && this.state.loading !== before.loading) this.load();
    if (this.state.activity.is === "playing") this.#requestTick();
  }

  #requestTick() {
    if (this.#awaitsFrame) return;
    this.#awaitsFrame = true;
    const since = performance.now();
    requestAnimationFrame(() => {
      this.#awaitsFrame = false;
      this.send({ type: "tick", millis: (performance.now() - since) * this.#page.speed() });
    });
  }

  scheduleAddress() {
    if (this.#address() === location.search) return;
    const wait = this.#addressWrittenAt + ADDRESS_EVERY - performance.now();
    clearTimeout(this.#addressTimer);
    if (wait > 0) this.#addressTimer = setTimeout(() => this.writeAddress(), wait);
    else this.writeAddress();
  }

  writeAddress() {
    if (this.#address() === location.search) return;
    this.#addressWrittenAt = performance.now();
    history.replaceState(null, "", this.#address());
  }

  #address() {
    const code = new URLSearchParams(this.state.shownRun ?? this.state.run).get("code");
    return addressOf(this.state, code !== null && this.#page.hasReplaced(code));
  }
}
