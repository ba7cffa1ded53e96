// Three charts of the last five minutes, with a band for each time in which a node was away or catching up, or a link had a fault.
/* global uPlot */
import { on } from "./bus.js";
import { clock } from "./part.js";

const SPAN = 300;
const MIN_SPAN = 120;
const HEIGHT = 180;
const ROOM_FOR_MARKS = 28;
const MAX_LABEL_DISTANCE = 110;
const WHOLE_STEPS = Array.from({ length: 10 }, (_, power) => [1, 2, 5].map((step) => step * 10 ** power)).flat();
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
  const dashes = [[8, 3], [], [3, 2], [8, 3, 2, 3], [1, 2], [10, 4], [4, 4], [12, 2]];
  chart("ops", [
    { label: "operations", ...area("accent"), get: (s) => s.ops },
    { label: "errors", stroke: colour("bad"), dash: [4, 3], get: (s) => s.errors },
  ]);
  chart("latency", [
    { label: "p50", ...area("accent"), get: (s) => s.p50 },
    { label: "p99", stroke: colour("warn"), dash: [4, 3], get: (s) => s.p99 },
  ]);
  const lacking = (id) => (s) => (s.lackingUnknown?.includes(id) ? null : (s.lacking?.[id] ?? null));
  const byNode = nodes.map(({ id, slot }, i) => ({ label: id, ...area(`n${slot}`), dash: dashes[i % dashes.length], get: lacking(id) }));
  chart("divergence", byNode, WHOLE_STEPS);
}

const pale = (name, opacity) => colour(name).replace("rgb(", "rgba(").replace(")", `, ${opacity})`);
const area = (name) => ({ stroke: colour(name), fill: pale(name, 0.16) });

// A point between two gaps has no line to it.
function alone(plot, series) {
  const figures = plot.data[series];
  return figures.flatMap((y, i) => (y != null && figures[i - 1] == null && figures[i + 1] == null ? [i] : []));
}

const size = (place) => ({ width: Math.max(180, place.clientWidth), height: HEIGHT });

function chart(name, series, steps) {
  const place = document.querySelector(`[data-chart="${name}"]`);
  const muted = colour("muted");
  const line = colour("line");
  const axis = { stroke: muted, font: "11px Inter", grid: { stroke: line, width: 1 }, ticks: { show: false } };
  const plot = new uPlot(
    {
      ...size(place),
      padding: [ROOM_FOR_MARKS, 16, null, null],
      cursor: { sync: { key: "charts" }, y: false, points: { size: 6 }, drag: { x: false, y: false } },
      legend: { live: true, markers: { dash: (u, i) => (u.series[i].dash?.length ? "dashed" : "solid") } },
      scales: { y: { range: (u, low, high) => [0, Math.max(1, high * 1.15 || 1)] } },
      axes: [
        { ...axis, size: 24, space: 36, incrs: [60, 120, 300], values: (u, ticks) => ticks.map((seconds) => clock(seconds * 1000).slice(0, 5)) },
        { ...axis, size: 56, space: 24, ...(steps && { incrs: steps }), values: (u, ticks) => ticks.map((ticks.at(-1) < 1e6 ? whole : short).format) },
      ],
      series: [
        { label: "at", value: (u, seconds) => (seconds == null ? "–" : clock(seconds * 1000)) },
        ...series.map(({ get, ...look }) => ({ width: 2, points: { show: false, size: 4, filter: alone }, value: figure, ...look })),
      ],
      hooks: { drawAxes: [drawMarks] },
    },
    [[], ...series.map(() => [])],
    place,
  );
  charts.push({ plot, place, series });
}

const whole = new Intl.NumberFormat("en");
const short = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 });
const figure = (u, number) => (number == null ? "–" : whole.format(+number.toFixed(number < 10 ? 1 : 0)));

function draw() {
  const now = samples.at(-1)?.t / 1000 || Date.now() / 1000;
  const times = samples.map((s) => s.t / 1000);
  for (const { plot, series } of charts) {
    plot.setData([times, ...series.map(({ get }) => samples.map(get))], true);
    plot.setScale("x", { min: Math.max(now - SPAN, Math.min(now - MIN_SPAN, times[0] ?? now)), max: now });
    if (plot.cursor.idx == null) plot.setLegend({ idx: times.length - 1 }); // else it tells what is under the pointer
  }
}

// Each mark begins a band, which lasts until the next mark of its node.
function bands(plot) {
  const { left, width } = plot.bbox;
  const ends = new Map();
  const found = new Map();
  for (const { t, node, what } of marks.toSorted((a, b) => b.t - a.t)) {
    const from = Math.max(left, Math.round(plot.valToPos(t / 1000, "x", true)));
    const to = ends.get(node) ?? left + width;
    ends.set(node, from);
    const words = `${node} ${what}`.trim();
    if (what !== "up" && to > left) found.set(`${from} ${words}`, { from, to, x: (from + to) / 2, words, tone: what === "catching up" ? "warn" : "bad" });
  }
  return [...found.values()].sort((a, b) => a.x - b.x);
}

function drawMarks(plot) {
  const { ctx, bbox } = plot;
  const px = devicePixelRatio;
  ctx.save();
  Object.assign(ctx, { font: `${11 * px}px Inter`, textAlign: "center", textBaseline: "alphabetic", lineWidth: px });
  ctx.setLineDash([]);
  const sorted = bands(plot);
  const middles = spread(sorted, ({ words }) => ctx.measureText(words).width + 14 * px, ctx.canvas.width);
  for (const band of sorted) {
    const width = Math.max(px, band.to - band.from - px);
    ctx.fillStyle = pale(band.tone, band.tone === "bad" ? 0.09 : 0.05);
    ctx.fillRect(band.from, bbox.top, width, bbox.height);
    ctx.strokeStyle = ctx.fillStyle = colour(band.tone);
    ctx.fillRect(band.from, bbox.top - 2 * px, width, 2 * px);
    if (!middles.has(band)) continue;
    ctx.fillText(band.words, middles.get(band), 12 * px);
    ctx.beginPath();
    ctx.moveTo(band.x, bbox.top - 2 * px);
    ctx.lineTo(middles.get(band), 16 * px);
    ctx.stroke();
  }
  ctx.restore();
}

// The words of the marks stand in one row above the plot, and the newest get their places first. Words that would be far from
// their band are left out, because they would seem to name another one.
function spread(lines, widthOf, room) {
  const middles = new Map();
  let free = room;
  for (const line of lines.toReversed()) {
    const width = widthOf(line);
    if (width > free || line.from - free > MAX_LABEL_DISTANCE * devicePixelRatio) continue;
    free = Math.max(0, Math.min(line.x - width / 2, free - width));
    middles.set(line, free + width / 2);
  }
  return middles;
}
