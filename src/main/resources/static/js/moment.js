// Shows each sample of the cluster in one step. The stream brings its texts and events, but its table has to be fetched,
// so the messages wait here until a table with the same "data-sample" arrives.
import { on, tell } from "./bus.js";

/** A table that takes longer must not hide a fault. It loses its colours until it has the same sample again. */
const MAX_WAIT_MILLIS = 3_000;

/** @type {{ show: () => void, sample?: number }[]} */
const waiting = [];

let shownSample = 0;
let tableSample = 0;

on("fetched", (page) => {
  const table = page.querySelector("[data-sample]");
  if (!table) return;
  tableSample = Number(table.dataset.sample);
  showUpTo(tableSample);
});

/**
 * Shows a message together with the next sample.
 * @param {() => void} show
 */
export function withNextSample(show) {
  waiting.push({ show });
}

/**
 * Shows changed texts, in their order. Those of a sample wait for its table.
 * @param {() => void} show
 * @param {number} [sample] its time
 */
export function withTable(show, sample) {
  const last = waiting.findLast((message) => message.sample);
  if (!sample) {
    if (last) waiting.splice(waiting.indexOf(last) + 1, 0, { show, sample: last.sample });
    else show();
    return;
  }
  waiting.push({ show, sample });
  if (sample !== tableSample && document.querySelector("[data-sample]")) setTimeout(showUpTo, MAX_WAIT_MILLIS, sample);
  else showUpTo(sample);
  tell("sampled");
}

/** Drops the waiting messages, which a whole state replaces. */
export function dropWaiting() {
  waiting.length = 0;
  shownSample = 0;
}

/** @param {number} sample */
function showUpTo(sample) {
  const count = waiting.findLastIndex((message) => message.sample <= sample) + 1;
  shownSample = waiting[count - 1]?.sample ?? shownSample;
  document.querySelector("[data-sample]")?.toggleAttribute("data-outdated", tableSample !== shownSample && shownSample > 0);
  for (const { show } of waiting.splice(0, count)) show();
}
