// Runs the program: first it gets the program itself, then what it is to make, with the names and values of an address.
const INCOMPLETE = "A file of the program could not be loaded. Reload the page to try again.";
let program;

addEventListener("message", async ({ data }) => {
  if (data instanceof ArrayBuffer) {
    const runtime = import("./runtime.js").catch(() => Promise.reject(new Error(INCOMPLETE)));
    program = runtime.then(({ load }) => load(data));
    program.catch(() => {}); // the next question is answered with the error
    return;
  }
  try {
    const { exports } = await program;
    const [what, ...query] = data;
    const rule = ruleIn(query);
    exports.follow(rule?.name ?? "", rule?.decide ?? null);
    const json = exports[what](query);
    if (rule?.mistake) throw rule.mistake;
    postMessage({ json });
  } catch (error) {
    postMessage({ error: error.message, cannotRun: error instanceof WebAssembly.CompileError, line: lineIn(error), isGrammar: error instanceof SyntaxError });
  }
});

// ---- a rule that a visitor has written, as "code" in the address

const DECISIONS = {
  winner(rule, [a, b]) {
    const kept = rule(a, b);
    expect(kept === a || kept === b, "a or b");
    return kept === a ? "a" : "b";
  },
  copies(rule, nodes) {
    const count = rule(nodes);
    expect(Number.isInteger(count), "a whole number");
    return String(Math.min(count, nodes.length));
  },
  forget(rule, nodes) {
    const may = rule(nodes);
    expect(typeof may === "boolean", "true or false");
    return String(may);
  },
  merge(rule, [a, b]) {
    const values = rule(a, b);
    expect(Array.isArray(values) && values.every((value) => a.values.includes(value) || b.values.includes(value)), "an array of values from the two carts");
    return values.join();
  },
};

function expect(holds, what) {
  if (!holds) throw new Error(`The function must return ${what}.`);
}

// The first mistake is kept until the life is over, since the program cannot be left in the middle.
function ruleIn(query) {
  const { rule: name, code } = Object.fromEntries(new URLSearchParams(query.flatMap((one, i) => (i % 2 ? [] : [[one, query[i + 1]]]))));
  if (code === undefined) return null;
  const written = watched(() => functionOf(code));
  if (typeof written !== "function") throw new Error("This is not a function.");
  const rule = { name, mistake: null };
  rule.decide = (facts) => {
    if (rule.mistake) return "0";
    try {
      return watched(() => DECISIONS[name](written, JSON.parse(facts)));
    } catch (error) {
      rule.mistake = error instanceof Error ? error : new Error(String(error));
      return "0";
    }
  };
  return rule;
}

// Tells the page when the visitor's code runs, so that the time of the simulation does not count against its limit.
function watched(call) {
  postMessage({ inRule: true });
  try {
    return call();
  } finally {
    postMessage({ inRule: false });
  }
}

const functionOf = (code) => new Function(`"use strict"; return (${code}\n);\n//# sourceURL=rule.js`)();
const placeIn = (error) => (error instanceof SyntaxError && error.lineNumber) || +(/rule\.js:(\d+)/.exec(error.stack)?.[1] ?? 0); // lineNumber: Firefox
const before = placeIn(functionOf("new Error()")) - 1; // lines that the browser puts above the text
const lineIn = (error) => Math.max(0, placeIn(error) - before);
