// The page of the lessons names its modules in advance, so that a browser fetches them all at once.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { test } from "node:test";

const pathOf = (file) => new URL(`../../${file}`, import.meta.url);

/** Returns the modules that a module imports, in the dashboard or in the folder of lessons. */
function importsOf(name) {
  return ["main/resources", "browser"]
    .map((root) => pathOf(`${root}/static/js/simulate/${name}.js`))
    .filter(existsSync)
    .flatMap((file) => [...readFileSync(file, "utf8").matchAll(/^import .* from "(.+)\.js";/gm)])
    .map(([, imported]) => posix.join(posix.dirname(name), imported));
}

test("the page preloads exactly the modules that main.js needs", () => {
  const needed = new Set(importsOf("main"));
  for (const name of needed) for (const imported of importsOf(name)) needed.add(imported);
  const page = readFileSync(pathOf("main/resources/templates/simulate.html"), "utf8");
  const [shared, own] = [...page.matchAll(/modulepreload.*arraySplit\('(.+?)'/g)].map(([, names]) => names.split(" "));
  assert.deepEqual([...shared.map((name) => `../${name}`), ...own], [...needed].sort());
});
