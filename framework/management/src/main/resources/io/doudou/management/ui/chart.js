// A small chart of one figure over time, with uPlot.

const HEIGHT = 84;
const SPAN_MIN_SECONDS = 10;

const charts = new WeakMap();

/** Draws into an element with `data-kept`, in that element's text colour. */
export function drawChart(element, samples, field, format) {
  const data = [samples.map(({ at }) => at), samples.map((sample) => sample[field] ?? (field === "p99" ? null : 0))];
  if (!charts.has(element)) charts.set(element, create(element, format));
  charts.get(element).setData(data);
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
    padding: [8, 0, 8, 0],
    legend: { show: false },
    cursor: { show: false },
    scales: {
      x: { range: (_, first, last) => [Math.min(first, last - SPAN_MIN_SECONDS), last] },
      y: { range: (_, least, most) => [0, most > 0 ? most * 1.2 : 1] },
    },
    axes: [{ show: false }, {
      size: 52, space: 24, gap: 4, font: `11px ${style.fontFamily}`, ticks: { show: false },
      stroke: () => style.caretColor, grid: { stroke: () => style.borderTopColor, width: 1 },
      values: (_, values) => values.map(format),
    }],
    series: [{}, {
      width: 2, stroke: () => style.color, fill: () => `color-mix(in srgb, ${style.color} 14%, transparent)`,
      points: { show: ({ data }) => data[0].length === 1 },
    }],
  };
}
