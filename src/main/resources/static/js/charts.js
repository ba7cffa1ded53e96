// Four small charts of the last five minutes, with marks where a node went or came back, and where a split began or ended.
/* global uPlot */
import { on } from "./bus.js";
import { clock } from "./part.js";

const SPAN = 300;
const MIN_SPAN = 120;
const HEIGHT = 180;
const ROOM_FOR_MARKS = 28;
let samples = [];
let marks = [];
let charts = [];
let nodes = [];
let colours = new Map();
let drawing = 0;

export function startCharts() {
  on("snapshot", (all) => {
    samples = all.samples;
    marks = all.marks;
    if (charts.length === 0) build();
    drawSoon();
  });
  on("delta", (delta) => {
    if (!delta.sample) return;
    samples.push(delta.sample);
    marks = delta.marks;
    while (samples.length && delta.sample.t - samples[0].t > SPAN * 1000) samples.shift();
    drawSoon();
  });
  on("theme", rebuild);
  on("members", rebuild);
  for (const change of ["resize", "hashchange"]) addEventListener(change, () => charts.forEach(({ plot, place }) => plot.setSize(size(place))));
}

// Many changes can come at once, for example after the computer has slept.
function drawSoon() {
  drawing ||= requestAnimationFrame(() => {
    drawing = 0;
    draw();
  });
}

function rebuild() {
  colours = new Map();
  charts.forEach(({ plot }) => plot.destroy());
  charts = [];
  build();
  draw();
}

// A colour as it is in the present theme; canvases know nothing of variables.
function colour(name) {
  if (!colours.has(name)) colours.set(name, computed(name));
  return colours.get(name);
}

function computed(name) {
  const probe = document.createElement("span");
  probe.className = `probe-${name}`;
  document.body.append(probe);
  const found = getComputedStyle(probe).color;
  probe.remove();
  return found;
}

function build() {
  document.getElementById("chart-grid").hidden = false;
  nodes = [...document.querySelectorAll(".node")].map((card) => ({ id: card.dataset.node, slot: card.dataset.slot }));
  const dashes = [[], [6, 3], [2, 3], [8, 3, 2, 3], [1, 2], [10, 4], [4, 4], [12, 2]];
  chart("ops", [
    { label: "operations", stroke: colour("accent"), fill: null, get: (s) => s.ops },
    { label: "errors", stroke: colour("bad"), dash: [4, 3], get: (s) => s.errors },
  ]);
  chart("latency", [
    { label: "p50", stroke: colour("accent"), get: (s) => s.p50 },
    { label: "p99", stroke: colour("warn"), dash: [4, 3], get: (s) => s.p99 },
  ]);
  chart(
    "hints",
    nodes.map(({ id, slot }, i) => ({
      label: id,
      stroke: colour(`n${slot}`),
      dash: dashes[i % dashes.length],
      get: (s) => s.hints[id] ?? 0,
    })),
  );
  chart("divergence", [{ label: "keys", stroke: colour("ink"), get: (s) => (s.divergenceKnown || s.divergence ? s.divergence : null) }]);
}

// A point between two gaps has no line to it.
function alone(plot, series) {
  const figures = plot.data[series];
  return figures.flatMap((y, i) => (y != null && figures[i - 1] == null && figures[i + 1] == null ? [i] : []));
}

const size = (place) => ({ width: Math.max(180, place.clientWidth), height: HEIGHT });

function chart(name, series) {
  const place = document.querySelector(`[data-chart="${name}"]`);
  const muted = colour("muted");
  const line = colour("line");
  const axis = { stroke: muted, font: "11px Inter", grid: { stroke: line, width: 1 }, ticks: { show: false } };
  const plot = new uPlot(
    {
      ...size(place),
      padding: [ROOM_FOR_MARKS, null, null, null],
      cursor: { y: false, points: { size: 6 }, drag: { x: false, y: false } },
      legend: { live: true, markers: { dash: (u, i) => (u.series[i].dash?.length ? "dashed" : "solid") } },
      scales: { y: { range: (u, low, high) => [0, Math.max(1, high * 1.15 || 1)] } },
      axes: [
        { ...axis, size: 24, space: 36, incrs: [60, 120, 300], values: (u, ticks) => ticks.map((seconds) => clock(seconds * 1000).slice(0, 5)) },
        { ...axis, size: 42, values: (u, ticks) => ticks.map((ticks.at(-1) < 10_000 ? whole : short).format) },
      ],
      series: [
        { label: "at", value: (u, seconds) => (seconds == null ? "–" : clock(seconds * 1000)) },
        ...series.map(({ get, ...look }) => ({ width: 1.75, points: { show: false, size: 4, filter: alone }, value: figure, ...look })),
      ],
      hooks: { draw: [drawMarks] },
    },
    [[], ...series.map(() => [])],
    place,
  );
  charts.push({ plot, place, series });
}

const whole = new Intl.NumberFormat("en");
const short = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 });
const figure = (u, number) => (number == null ? "–" : String(+number.toFixed(number < 10 ? 1 : 0)));

function draw() {
  const now = samples.at(-1)?.t / 1000 || Date.now() / 1000;
  const times = samples.map((s) => s.t / 1000);
  for (const { plot, series } of charts) {
    plot.setData([times, ...series.map(({ get }) => samples.map(get))], true);
    plot.setScale("x", { min: Math.max(now - SPAN, Math.min(now - MIN_SPAN, times[0] ?? now)), max: now });
    if (plot.cursor.idx == null) plot.setLegend({ idx: times.length - 1 }); // else it tells what is under the pointer
  }
}

function drawMarks(plot) {
  const { ctx, bbox } = plot;
  const px = devicePixelRatio;
  const lines = new Map();
  for (const mark of marks) {
    const x = Math.round(plot.valToPos(mark.t / 1000, "x", true));
    if (x < bbox.left || x > bbox.left + bbox.width) continue;
    const good = mark.what === "up";
    const words = mark.node ? `${mark.node} ${mark.what}` : good ? "healed" : "split";
    lines.set(`${x} ${words}`, { x, good, words });
  }
  ctx.save();
  Object.assign(ctx, { font: `${11 * px}px Inter`, textAlign: "center", textBaseline: "alphabetic", lineWidth: px });
  const sorted = [...lines.values()].sort((a, b) => a.x - b.x);
  const middles = spread(sorted, ({ words }) => ctx.measureText(words).width + 10 * px, ctx.canvas.width);
  for (const line of sorted) {
    ctx.strokeStyle = ctx.fillStyle = colour(line.good ? "ok" : "bad");
    ctx.setLineDash(line.good ? [4 * px, 3 * px] : []);
    ctx.beginPath();
    ctx.moveTo(line.x, bbox.top + bbox.height);
    ctx.lineTo(line.x, bbox.top);
    if (middles.has(line)) {
      ctx.lineTo(middles.get(line), 16 * px);
      ctx.fillText(line.words, middles.get(line), 12 * px);
    }
    ctx.stroke();
  }
  ctx.restore();
}

// The words of the marks stand in one row above the plot, each near its line. If they do not all fit, the oldest have none.
function spread(lines, widthOf, room) {
  const labels = [];
  let free = room;
  for (const line of lines.toReversed()) {
    const width = widthOf(line);
    if (width > free) break;
    free -= width;
    labels.push({ line, width, freeBefore: free });
  }
  const middles = new Map();
  let left = room;
  for (const { line, width, freeBefore } of labels) {
    const olderWords = freeBefore - free;
    left = Math.max(olderWords, Math.min(line.x - width / 2, left - width));
    middles.set(line, left + width / 2);
  }
  return middles;
}
