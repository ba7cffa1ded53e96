// A rule of the store that a visitor writes: simulated clusters follow it until one of them breaks a promise.
import { keep, recall } from "../storage.js";
import { findingOf, lineOfMistake, prepare, stop } from "./program.js";

const RUNS = 200;
const SOLVED = `Solved: your rule works in all ${RUNS} runs.`;
const COMPARED = 20; // runs that tell how good a wrong rule is
const find = (id) => document.getElementById(id);

const RULES = {
  winner: {
    question: "Two versions of a key can meet on a node, for example when a message arrives late. Each node decides alone which one it keeps. In the end, all nodes must hold the latest write.",
    facts: "`a` is the version that the node holds, `b` the one that arrives. Each has a `value`, its length in `bytes`, the `time` of the write in ms, the `writer` (the node that took the write), and `deleted`.",
    first: ["function winner(a, b) {", "  // Keep the version that arrives last.", "  return b;", "}"],
    own: ["function winner(a, b) {", "  if (a.time !== b.time)", "    return a.time > b.time ? a : b;", "  return a.writer > b.writer ? a : b;", "}"],
    reason: "Each node sees the versions in another order. The later time wins, and if two writes have the same time, the name of the writer decides. So all nodes choose the same version.",
    home: "LastWriteWinsRule",
  },
  copies: {
    question: "W = 3: a write succeeds once three copies are on disk. If an owner of the key is slow, another node stores a copy for it, and deletes that copy once the owner has the write. How many copies count?",
    facts: "Each node has a `name`, `stored` (it has the write on disk), `up`, and `standsInFor`: the owner for which it keeps the copy, or null.",
    first: ["function copies(nodes) {", "  // Count the nodes that have stored it.", "  const stored = nodes.filter((n) => n.stored);", "  return stored.length;", "}"],
    own: ["function copies(nodes) {", "  const stored = nodes.filter((n) => n.stored);", "  const owners = stored.map(", "    (n) => n.standsInFor ?? n.name);", "  return new Set(owners).size;", "}"],
    reason: "A copy in place of an owner counts as this owner's copy. So an owner and the node that stands in for it count once.",
    home: "WriteQuorumRule",
  },
  forget: {
    question: "A deleted key leaves a small mark on each node, its tombstone. Without it, a node that was down could bring the old value back. Later, one node asks all others whether the tombstone can be removed.",
    facts: "Each node has a `name`, `up`, and `agrees`: it has the tombstone too, and no older value.",
    first: ["function mayForget(nodes) {", "  // All nodes that are up must agree.", "  const up = nodes.filter((n) => n.up);", "  return up.every((n) => n.agrees);", "}"],
    own: ["function mayForget(nodes) {", "  return nodes.every((n) => n.agrees);", "}"],
    reason: "A node that is down may still hold the old value. So a tombstone stays until all nodes have it, however long that takes.",
    home: "TombstonePurgeRule",
  },
  merge: {
    question: "A client reads a cart and then writes a new value. This value replaces everything that the client has read. If two clients do so at once, two nodes hold different carts. A value that no client has replaced must stay, and a replaced value must not come back.",
    facts: "`a` and `b` are the carts of two nodes. Each has two lists: `values` is what the cart holds now, and `seen` is what it holds or knows to be replaced.",
    first: ["function merge(a, b) {", "  // Keep everything.", "  return [...a.values, ...b.values];", "}"],
    own: ["function merge(a, b) {", "  const stays = (other) => (value) =>", "    other.values.includes(value) ||", "    !other.seen.includes(value);", "  return [...a.values.filter(stays(b)),", "    ...b.values.filter(stays(a))];", "}"],
    reason: "A value stays if both carts hold it, or if one cart holds it and the other has never seen it. If the other cart has seen it but does not hold it, a client has replaced it.",
    home: "SiblingMergeRule",
  },
};

let latest = 0; // the number of the latest test; an older one ends when it sees another
let testing = false;
let agreed = null; // the text that the visitor has run; no other is run
let borrowed = false; // whether the editor has the function of a link, while the visitor has saved another one
let broken; // the run that breaks a promise
let score; // in how many of the compared runs the last function worked

// Whether the visitor has run this text: opening a link runs nothing.
export const mayRun = (code) => code === agreed;

// Whether the visitor's own function is now another one than this text.
export const hasReplaced = (code) => !borrowed && find("code").value !== code;

// Shows the rule, with the text of the address if there is one. The caller shows the moment, and the beginning.
export function prepareRule(name, code, { showMoment, showBeginning, edited }) {
  const rule = RULES[name];
  if (!rule) return;
  const first = rule.first.join("\n");
  Object.assign(find("player").dataset, { rule: name, idle: "" }); // until there is something to watch
  find("rule").hidden = false;
  find("often").hidden = true;
  find("question").textContent = rule.question;
  find("facts").replaceChildren(...rule.facts.split("`").map((text, i) => (i % 2 ? Object.assign(document.createElement("code"), { textContent: text }) : text)));
  // What the visitor has written outlives the page. Edits of a link's function never overwrite it.
  const own = recall(`rule-${name}`);
  borrowed = code !== null && own !== null && own !== code;
  const kept = borrowed ? `rule-${name}:${code}` : `rule-${name}`;
  find("code").value = recall(kept) ?? code ?? first;
  const showTask = () => (find("mistake").hidden = find("code").value !== first);
  showTask();
  find("code").addEventListener("input", () => {
    showTask();
    keep(kept, find("code").value);
    edited();
  });
  Object.assign(find("mine"), { href: `?rule=${name}`, hidden: !borrowed });
  find("reason").textContent = rule.reason;
  find("own-home").textContent = rule.home;
  find("own-text").textContent = rule.own.join("\n");
  if (code !== null && code !== first && code !== own) say("This function came with the link. Read it before you run it.");
  else if (find("code").value === recall(`solved-${name}`)) say(SOLVED, "ok");
  find("rule").addEventListener("submit", (event) => {
    event.preventDefault();
    find("player").dataset.idle = "";
    showBeginning();
    test(name, find("code").value);
  });
  find("first").addEventListener("click", () => {
    find("code").value = first;
    showTask();
    say("");
    keep(kept, borrowed ? first : null);
    edited();
  });
  find("watch").addEventListener("click", () => {
    delete find("player").dataset.idle;
    showMoment(broken, agreed);
  });
}

async function test(name, code) {
  const mine = ++latest;
  const isLatest = () => mine === latest;
  say("Starting the nodes…");
  if (testing) await stop();
  testing = true;
  agreed = code;
  try {
    await prepare(say);
    await live(name, isLatest);
  } catch (error) {
    const line = error.line || (error.isGrammar && (await lineOfMistake(code)));
    const isOpen = line > code.trimEnd().split("\n").length; // the mistake is found behind the text
    if (isLatest()) say(isOpen ? "The function has no end: a bracket or brace is not closed." : line ? `Line ${line}: ${error.message}` : error.message, "mistake");
  } finally {
    if (isLatest()) testing = false;
  }
}

// After the first run that fails, some more tell whether the function is better than the last one.
async function live(name, isLatest) {
  say("Running…");
  let works = 0;
  broken = 0;
  for (let run = 1; run <= (broken ? COMPARED : RUNS); run++) {
    showRun(run, broken ? COMPARED : RUNS);
    const finding = await findingOf(new URLSearchParams({ rule: name, run, code: agreed }), say);
    if (!isLatest()) return;
    if (finding.event < 0) works += run <= COMPARED;
    else if (!broken) {
      broken = run;
      testing = false; // another test need not end this one
      say(`Run ${run} of ${RUNS} fails. ${finding.text}`, "broken");
    }
  }
  if (!broken) {
    keep(`solved-${name}`, agreed);
    say(SOLVED, "ok");
  } else if (broken <= COMPARED) compare(works);
}

function showRun(run, runs) {
  find("runs").value = run;
  find("runs").max = runs;
  find("run").textContent = `${run} of ${runs}`;
}

function compare(works) {
  const before = score === undefined ? "" : works > score ? `, more than your last one (${score})` : works < score ? `, fewer than your last one (${score})` : ", as many as your last one";
  find("score").textContent = `The function works in ${works} of the first ${COMPARED} runs${before}.`;
  score = works;
}

function say(sentence, level = "") {
  find("ruling").textContent = sentence;
  find("ruling").dataset.level = level;
  find("runs").hidden = find("run").hidden = sentence !== "Running…";
  find("score").textContent = "";
  find("watch").hidden = level !== "broken";
  find("own").hidden = find("reason").hidden = level !== "ok";
  find("player").toggleAttribute("data-kept", level === "ok");
}
