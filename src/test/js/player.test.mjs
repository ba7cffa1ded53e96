// The transitions of the lessons' player, without a browser: node --test "src/test/js/*.test.mjs"
import assert from "node:assert/strict";
import { test } from "node:test";

import { film as develop } from "../../main/resources/static/js/simulate/film.js";
import { addressOf, stateAt } from "../../main/resources/static/js/simulate/state.js";
import { transition } from "../../main/resources/static/js/simulate/transitions.js";

/** Returns a recording whose steps end at these events. `more` has further fields for some steps, by their index. */
function filmOf(ends, more = {}, rest = {}) {
  const events = Array.from({ length: ends.at(-1) + 1 }, (_, i) => ({ micros: i * 1000, texts: [], states: [] }));
  const steps = ends.map((to, i) => ({ from: ends[i - 1] ?? 0, to, text: `text ${i}`, question: "", choices: [], usually: "", differences: [], key: -1, ...more[i] }));
  return develop({ nodes: [], states: [], messages: [], told: { requests: [] }, keys: [{ name: "lunch" }], finding: { event: -1 }, events, steps, ...rest });
}

const QUESTION = { question: "What is read?", choices: ["soup", "fish"], solution: "fish" };
const LESSON = filmOf([4, 10, 15, 20], { 1: QUESTION });

function open(search, film, surroundings = {}) {
  return transition(stateAt(search, { guesses: {}, trialPart: "hints", calm: true, ...surroundings }), film, { type: "loaded", addsKey: false });
}

const after = (state, film, ...events) => events.reduce((now, event) => transition(now, film, typeof event === "string" ? { type: event } : event), state);
const place = ({ step, moment, activity }) => `${step} ${moment} ${activity.is}`;
const changed = (search, show) => ({ type: "changed", address: new URLSearchParams(search), show });
const LOADED = { type: "loaded", addsKey: false };

for (const [search, expected] of [
  ["?lesson=a", "0 4 still"],
  ["?lesson=a&step=1", "1 4 asking"],
  ["?lesson=a&step=1&event=4", "1 4 asking"],
  ["?lesson=a&step=1&event=7", "1 7 still"],
  ["?lesson=a&step=1&event=19", "1 10 still"],
  ["?lesson=a&event=12", "2 12 still"],
  ["?lesson=a&at=16.5", "3 16 still"],
  ["?lesson=a&step=99", "3 20 still"],
  ["?lesson=a&step=-1", "0 4 still"],
  ["?lesson=a&step=x&event=", "0 4 still"],
  ["?seed=1&step=2&event=10", "2 10 still"],
  ["?seed=1&event=999", "3 20 still"],
]) {
  test(`the link ${search} opens at ${expected}`, () => assert.equal(place(open(search, LESSON)), expected));
}

for (const [events, expected] of [
  [["next"], "1 4 asking"],
  [["next", "next"], "1 10 still"],
  [["next", "play"], "1 10 still"],
  [["next", "halt"], "1 4 asking"],
  [["next", "back"], "0 4 still"],
  [["next", { type: "guess", choice: "soup" }, "back", "next"], "1 10 still"],
  [["next event"], "1 5 still"],
  [["previous event"], "0 3 still"],
  [["play"], "0 0 playing"],
  [["play", "play"], "0 0 still"],
  [["play", { type: "tick", millis: 1e6 }], "0 4 still"],
]) {
  test(`${JSON.stringify(events)} leads a lesson to ${expected}`, () => assert.equal(place(after(open("?lesson=a", LESSON), LESSON, ...events)), expected));
}

test("a free run plays through its steps, and a replay stops after each", () => {
  const film = filmOf([4, 10]);
  const play = (search) => place(after(open(`${search}&event=1`, film), film, "play", { type: "tick", millis: 1e6 }));
  assert.equal(play("?seed=1"), "1 10 still");
  assert.equal(play("?replay=1"), "0 4 still");
});

test("a failed run of the course opens at its failure, turns by event, and keeps no place", () => {
  const film = filmOf([4, 10], {}, { finding: { event: 8 } });
  const state = after(open("?replay=course", film), film, "back");
  assert.equal(place(state), "1 7 still");
  assert.equal(addressOf(state), "?replay=course");
});

test("a guess outlasts a reload, but is not in the link", () => {
  const state = after(open("?lesson=a&step=1", LESSON), LESSON, { type: "guess", choice: "soup" });
  assert.deepEqual(state.guesses, { [QUESTION.question]: { choice: "soup", solution: "fish" } });
  assert.equal(addressOf(state), "?lesson=a&step=1&event=10");
  assert.equal(place(open("?lesson=a&step=1", LESSON, { guesses: state.guesses })), "1 10 still");
});

test("the reason of the answer that has changed opens, but not during a question", () => {
  const differences = [{ kind: "SETTING", request: -1 }, { kind: "OTHER_RESULT", request: 3 }, { kind: "SAME_RESULT", request: 4 }, { kind: "OTHER_RESULT", request: 5 }];
  const film = filmOf([4, 10, 15], { 0: { differences: [differences[0], differences[2]] }, 1: { differences, ...QUESTION }, 2: { differences } });
  assert.deepEqual([0, 1, 2].map((step) => open(`?lesson=a&step=${step}`, film).request), [4, -1, 3]);
});

test("a disabled part leads to the first step that differs in more than its settings", () => {
  const setting = { kind: "SETTING", request: -1 };
  const film = filmOf([4, 10, 15, 20], { 0: { differences: [setting] }, 2: { differences: [setting, { kind: "STATE", request: -1 }] } });
  const change = changed("lesson=a&without=sync", "difference");
  assert.equal(after(open("?lesson=a", film), film, change, LOADED).step, 2);
  assert.equal(after(open("?lesson=a", LESSON), LESSON, change, LOADED).step, 3);
});

test("a change in the middle of a step stays at its moment, and one at the end shows the step", () => {
  const change = changed("lesson=a&do=12ms:kill:n1", "same time");
  const longer = filmOf([4, 10, 18, 25]);
  assert.equal(place(after(after(open("?lesson=a&event=12", LESSON), LESSON, change), longer, LOADED)), "2 12 still");
  assert.equal(place(after(after(open("?lesson=a&event=15", LESSON), LESSON, change), longer, LOADED)), "2 18 still");
});

test("a change that fails returns to the run that is shown", () => {
  const state = open("?lesson=a&step=2", LESSON);
  assert.equal(addressOf(after(state, LESSON, changed("lesson=a&do=x", "same time"), "failed")), addressOf(state));
});

test("a trial ends when its part works again, and the lesson then begins anew", () => {
  const state = after(open("?lesson=a&without=hints&trial=on&step=2", LESSON), LESSON, changed("lesson=a&trial=on", "difference"), LOADED);
  assert.equal(addressOf(state), "?lesson=a&step=0&event=4");
});

test("a link leaves out a function that the visitor has edited", () => {
  assert.equal(addressOf(open("?rule=copies&run=1&code=x&event=3", LESSON), true), "?rule=copies");
});

test("the moment of a broken rule is approached, and opens the reason of its request", () => {
  const film = filmOf([4, 20], {}, { finding: { event: 12, request: 5 } });
  const state = after(open("?rule=copies", film, { calm: false }), film, changed("rule=copies&run=1", "finding"), LOADED);
  assert.equal(place(state), "1 6 playing");
  const arrived = after(state, film, { type: "tick", millis: 1e6 });
  assert.equal(`${place(arrived)} ${arrived.request}`, "1 12 still 5");
});

test("a step shows the key that it is about, and a change shows the key that it adds", () => {
  const keys = [{ name: "lunch" }, { name: "dinner" }];
  const film = filmOf([4, 10, 15], { 0: { key: 0 }, 1: { key: 1 } }, { keys });
  assert.deepEqual([[], ["next"], ["next", "next"], ["next", "back"]].map((events) => after(open("?lesson=a", film), film, ...events).key), [0, 1, 1, 0]);
  const adding = after(open("?lesson=own", LESSON), LESSON, changed("lesson=own&do=0ms:key:dinner", "same time"));
  assert.equal(after(adding, filmOf([4], {}, { keys }), { type: "loaded", addsKey: true }).key, 1);
});

test("a step that plays is linked from its beginning, and the browser's Back stops it", () => {
  const playing = after(open("?lesson=a&step=2", LESSON, { calm: false }), LESSON, { type: "tick", millis: 1 });
  assert.equal(playing.activity.is, "playing");
  assert.equal(addressOf(playing), "?lesson=a&step=2");
  assert.equal(after(playing, LESSON, { type: "navigated", search: "?lesson=a&step=0" }).activity.is, "still");
});

// ---- seeded sequences of events

/** Returns a function that draws whole numbers below its argument, by a linear congruential generator. */
function randomOf(seed) {
  let value = seed;
  return (bound) => {
    value = (Math.imul(value, 1664525) + 1013904223) >>> 0;
    return (value >>> 8) % bound;
  };
}

/** Each run has a recording of its own. Only a lesson has questions, and only the steps of other runs can be empty. */
function filmOfRun(run, scripted) {
  const random = randomOf([...run].reduce((hash, letter) => Math.imul(hash, 31) + letter.charCodeAt(0), 7));
  const ends = [];
  for (let count = 1 + random(6); count > 0; count--) ends.push((ends.at(-1) ?? 1) + (scripted ? 1 : 0) + random(6));
  const questions = ends.map((_, i) => (scripted && random(2) ? { ...QUESTION, question: `question ${i}` } : {}));
  return filmOf(ends, questions, { keys: [{ name: "lunch" }, { name: "dinner" }].slice(random(2)) });
}

function randomEvent(random, state, visited) {
  const simple = ["next", "back", "next event", "previous event", "play", "halt"].map((type) => ({ type }));
  const events = [
    ...simple,
    { type: "seek", event: random(40) - 5 },
    { type: "tick", millis: random(1500) },
    { type: "guess", choice: "soup" },
    { type: "explain", request: 0, event: random(2) ? random(30) : undefined },
    { type: "calm", calm: random(2) === 0 },
    { type: "navigated", search: visited[random(visited.length)] },
    changed(`${state.run.split("&")[0]}&r=${random(5)}`, ["same time", "same step", "first step", "last step", "difference"][random(5)]),
    ...(state.loading ? [LOADED, LOADED, LOADED, LOADED, LOADED, LOADED, { type: "failed" }] : []),
  ];
  return events[random(events.length)];
}

for (const start of ["?lesson=a", "?lesson=own", "?puzzle=a", "?replay=1"]) {
  test(`after any events in ${start}, a reload shows the same step, and a question never shows its answer`, () => {
    for (let seed = 1; seed <= 300; seed++) {
      const random = randomOf(seed);
      const { run, mode } = stateAt(start, {});
      let film = filmOfRun(run, mode.scripted);
      let state = open(start, film, { calm: random(2) === 0 });
      const visited = [start];
      for (let count = 0; count < 60; count++) {
        const event = randomEvent(random, state, visited);
        if (event.type === "loaded") film = filmOfRun(state.run, mode.scripted);
        const before = state;
        const copy = structuredClone(before);
        state = transition(before, film, event);
        const where = `seed ${seed}, event ${count}: ${event.type} leads to ${place(state)}`;
        assert.deepEqual(before, copy, where);
        check(state, film, where);
        visited.push(addressOf(state));
      }
    }
  });
}

function check(state, film, where) {
  const step = film.steps[state.step];
  assert.ok(step && state.moment >= 0 && state.moment <= film.last && film.keys[state.key], where);
  if (state.mode.scripted) assert.ok(state.moment >= step.from && state.moment <= step.to, where);
  if (state.activity.is === "asking") {
    assert.equal(state.moment, step.from, where);
    assert.ok(step.question && !(step.question in state.guesses), where);
  }
  if (state.loading) return;
  assert.equal(state.run, state.shownRun, where);
  const reloaded = open(addressOf(state), film, { guesses: state.guesses, calm: state.calm });
  assert.equal(reloaded.run, state.run, where);
  assert.equal(reloaded.step, state.step, where);
  if (state.activity.is === "asking") assert.equal(place(reloaded), place(state), where);
  if (state.activity.is === "still" && state.moment >= step.from + 1) assert.equal(reloaded.moment, Math.floor(state.moment), where);
}

test("a message that is lost late in its flight is still drawn at that moment", () => {
  const early = { sent: 0, arrived: -1 };
  const late = { sent: 0, arrived: -1, dropped: 10 };
  const film = filmOf([20], {}, { messages: [early, late] });
  assert.deepEqual([0, 10, 20].map(film.underWay), [[early, late], [late], []]);
});
