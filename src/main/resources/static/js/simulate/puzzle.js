// A puzzle: how many acts are left, whether the goal is reached, and then what the paper says.
import { linkTo, titleOf } from "./heading.js";

const find = (id) => document.getElementById(id);

export function preparePuzzle({ allowed, moral, hint, lesson }) {
  if (!allowed) return;
  find("player").dataset.puzzle = allowed;
  find("puzzle").hidden = false;
  find("often").hidden = true;
  const [text, more] = find("moral").children;
  text.textContent = moral;
  const explained = linkTo("lesson", lesson);
  find("help").querySelector("details p").textContent = hint;
  for (const link of [more.firstChild, find("help").querySelector("a")]) Object.assign(link, { href: explained.href, textContent: `Lesson: ${titleOf(explained)}` });
}

export const actsLeft = (acts) => find("player").dataset.puzzle - acts;

export function showResult({ finding, last }, event, acts) {
  const solved = finding.event >= 0 && event >= finding.event;
  const left = actsLeft(acts);
  const count = left === 1 ? "1 act left" : `${left} acts left`;
  const text = solved ? `Solved. ${finding.text}`
    : !acts ? `You have ${left} acts. Choose a node, or the link between two nodes.`
    : event < last ? "The end of the time line shows whether you have reached the goal."
    : left ? `Not yet. ${finding.text} You have ${count}.`
    : `Not yet. ${finding.text} You have no acts left. Take one back below the time line, and try another.`;
  if (find("result").textContent !== text) find("result").textContent = text;
  find("result").dataset.level = solved ? "ok" : "";
  find("moral").hidden = !solved;
  find("help").hidden = !acts || finding.event >= 0;
}
