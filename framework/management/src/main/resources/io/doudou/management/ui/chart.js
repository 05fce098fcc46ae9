// A small chart of one figure over time, with uPlot.

const HEIGHT = 120;
const SPAN_MIN_SECONDS = 300;

const charts = new WeakMap();

/** Draws into an element with `data-kept`, in that element's text colour, with a line at each event. */
export function drawChart(element, { samples, events, at }, field, format) {
  const now = Date.parse(at) / 1000;
  const marks = events.map((event) => ({ ...event, at: Date.parse(event.time) / 1000 }));
  const first = Math.min(now - SPAN_MIN_SECONDS, ...[...marks, ...samples.filter(({ calls }) => calls > 0)].map((each) => each.at - 60));
  const shown = [...samples.filter((sample) => sample.at >= first), { ...samples.at(-1), at: now }];
  const data = [shown.map((sample) => sample.at), shown.map((sample) => sample[field] ?? (field === "p99" ? null : 0))];
  if (!charts.has(element)) charts.set(element, create(element, format));
  Object.assign(charts.get(element), { marks }).setData(data);
}

function create(element, format) {
  const chart = new uPlot(options(element, format), [[], []], element);
  new ResizeObserver(() => element.isConnected ? chart.setSize({ width: element.clientWidth, height: HEIGHT }) : chart.destroy())
    .observe(element);
  return chart;
}

function options(element, format) {
  const style = getComputedStyle(element);
  return {
    width: element.clientWidth,
    height: HEIGHT,
    padding: [8, 14, 0, 0],
    legend: { show: false },
    cursor: { show: false },
    scales: {
      y: { range: (_, least, most) => [0, most > 0 ? most * 1.2 : 1] },
    },
    hooks: { draw: [(chart) => drawMarks(chart, style)] },
    axes: [{
      size: 26, space: 64, gap: 9, font: `11px ${style.fontFamily}`, ticks: { show: false }, grid: { show: false },
      stroke: () => style.caretColor, incrs: [60, 120, 300, 600, 900, 1800, 3600],
      values: (_, values) => values.map((at) => new Date(at * 1000).toLocaleTimeString("sv", { timeStyle: "short" })),
    }, {
      size: 52, space: 24, gap: 4, font: `11px ${style.fontFamily}`, ticks: { show: false },
      stroke: () => style.caretColor, grid: { stroke: () => style.borderTopColor, width: 1 },
      values: (_, values) => values.map(format),
    }],
    series: [{}, {
      width: 2, stroke: () => style.color, fill: () => `color-mix(in srgb, ${style.color} 14%, transparent)`,
      paths: uPlot.paths.stepped({ align: 1 }), points: { show: false },
    }],
  };
}

/** A solid line for a new version, and a dashed one for a node that came or went. */
function drawMarks({ ctx, bbox, marks = [], valToPos }, style) {
  ctx.save();
  ctx.strokeStyle = style.caretColor;
  for (const { at, newVersion } of marks) {
    const x = valToPos(at, "x", true);
    ctx.lineWidth = (newVersion ? 2 : 1) * devicePixelRatio;
    ctx.setLineDash(newVersion ? [] : [3, 3]);
    ctx.stroke(new Path2D(`M${x} ${bbox.top}v${bbox.height}`));
  }
  ctx.restore();
}
