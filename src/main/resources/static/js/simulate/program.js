// Runs the program that the nodes are in this browser, in a worker, so that the page goes on meanwhile.
const CANNOT_RUN =
  "This browser cannot run the lessons. They need Chrome 137, Firefox 131, Safari 26 or newer, with WebAssembly enabled. Safari’s Lockdown Mode disables it.";
const PATIENCE = 10_000; // for one call of a visitor's function, which may never end
const asked = [];
let watchdog;
let program;
let say = () => {};

// Starts the program, so that the next answer takes no longer than its work.
export async function prepare(tell) {
  say = tell;
  await start();
}

// The promise that one run of a visitor's rule breaks, if any.
export const findingOf = (life, tell) => make("finding", life, tell);

// The line at which a text is no function; 0 if it is one.
export async function lineOfMistake(code) {
  return ask(await start(), { check: code });
}

// Ends the program, whatever it is doing. It starts again when it is needed next.
export async function stop() {
  const ended = program;
  giveUp();
  (await ended)?.terminate();
}

// Makes a recording or another result, named like the functions of the program.
export async function make(what, query, tell) {
  say = tell;
  return ask(await start(), [what, ...[...query].flat()]);
}

function ask(worker, question) {
  return new Promise((resolve, reject) => {
    asked.push({ resolve, reject });
    worker.postMessage(question);
  });
}

// What failed for want of a line is tried again when it is needed next.
function start() {
  program ??= launch().catch((error) => {
    program = undefined;
    throw error;
  });
  return program;
}

async function launch() {
  if (!globalThis.WebAssembly) throw new Error(CANNOT_RUN);
  const bytes = await fetchProgram();
  if (new URLSearchParams(location.search).has("rule")) return launchInSandbox(bytes);
  const worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" });
  worker.addEventListener("message", hear);
  worker.addEventListener("error", giveUp);
  worker.postMessage(bytes, [bytes]);
  return worker;
}

// A visitor's rule runs where it can reach nothing: in a frame without an origin that may fetch nothing.
async function launchInSandbox(program) {
  const [worker, runtime] = await Promise.all(["worker.js", "runtime.js"].map(async (name) => (await fetchFile(name)).text()));
  const frame = Object.assign(document.createElement("iframe"), { src: new URL("sandbox.html", import.meta.url).href, title: "Runs the rule", hidden: true });
  frame.sandbox = "allow-scripts";
  const loaded = new Promise((resolve) => frame.addEventListener("load", resolve));
  document.body.append(frame);
  await loaded;
  addEventListener("message", ({ source, data }) => source === frame.contentWindow && hear({ data }));
  const postMessage = (data, files) => frame.contentWindow.postMessage(data, "*", files);
  postMessage({ worker, runtime, program }, [program]);
  return { postMessage, terminate: () => frame.remove() };
}

function hear({ data: { json, error, cannotRun, inRule, ...where } }) {
  clearTimeout(watchdog);
  if (inRule) watchdog = setTimeout(stopEndlessRule, PATIENCE);
  if (inRule !== undefined) return;
  const { resolve, reject } = asked.shift();
  if (json !== undefined) resolve(JSON.parse(json));
  else reject(Object.assign(new Error(cannotRun ? CANNOT_RUN : error), where));
}

function stopEndlessRule() {
  asked.shift().reject(new Error("The function did not end, so it was stopped."));
  stop();
}

// A worker of which a file is missing answers nothing.
function giveUp() {
  clearTimeout(watchdog);
  program = undefined;
  for (const { reject } of asked.splice(0)) reject(new Error("A file of the program could not be loaded. Reload the page to try again."));
}

async function fetchFile(name) {
  const answer = await fetch(new URL(name, import.meta.url));
  if (!answer.ok) throw new Error(`The program could not be loaded: status ${answer.status}.`);
  return answer;
}

async function fetchProgram() {
  const reader = (await fetchFile("program.wasm")).body.getReader();
  const parts = [];
  let bytes = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    parts.push(part.value);
    bytes += part.value.length;
    say(`Loading the program: ${Math.ceil(bytes / 1e5) / 10} MB so far…`);
  }
  return new Blob(parts).arrayBuffer();
}
