// The last hour of a service: charts, the beginning of its errors, and the nodes that came and went.

import { endpoint } from "./api.js";
import { drawChart } from "./chart.js";
import { h } from "./dom.js";
import { isoTime, percent, rate } from "./format.js";
import { read } from "./live.js";
import { note, section, status, tag } from "./parts.js";
import { table } from "./table.js";
import { hasErrors, millis, trafficTiles } from "./traffic.js";

/** The field and format of each chart, in the order of the tiles. */
const CHARTS = [["rate", rate], ["errorShare", percent], ["p99", millis]];
const TONES = new Map([["started", "good"], ["joined", "good"], ["died", "bad"], ["left", "warning"]]);
const POLL_MILLIS = 5000;

export function readHistory(service) {
  return read(endpoint("history", { service }), { every: POLL_MILLIS });
}

export function charts(vertex, { data = {}, error }) {
  return [
    data.errorsFrom && h("div", { id: "since", key: "since" }, note(hasErrors(vertex) ? "bad" : "unknown", incident(data))),
    h("div", { class: "charts", key: "charts" }, trafficTiles(vertex).map(([title, value, tone], at) =>
      h("figure", { class: "card" },
        h("figcaption", null, title, h("b", { class: tone }, value)),
        h("div", { class: ["chart", CHARTS[at][0]], "data-kept": true, role: "img", "aria-label": `${title} in the last hour` })))),
    error && note("warning", `The history could not be loaded. ${error.message}`),
    data.withoutHistory?.length > 0 &&
      note("unknown", `${data.withoutHistory.join(", ")}: no history, because of an older release or GDD_MANAGE_RECORD. Only what callers saw is included.`),
  ];
}

function incident({ errorsFrom, errorsUntil, errorsMayBeOlder }) {
  const since = `Errors since ${isoTime(errorsFrom)}${errorsMayBeOlder ? " or earlier" : ""}`;
  return [h("b", null, since), `, the last by ${isoTime(errorsUntil)}. These times are in steps of 30 s.`];
}

export function drawCharts({ data }) {
  if (data) document.querySelectorAll(".chart").forEach((element, at) => drawChart(element, data, ...CHARTS[at]));
}

export function events({ data }) {
  return data?.events.length > 0 && section("Starts and ends", h("div", { class: "events", tabindex: 0 }, table([
    { title: "Time", type: "tight", cell: ({ time }) => isoTime(time) },
    { title: "Event", cell: ({ kind }) => status(kind, TONES.get(kind)) },
    { title: "Node", type: "code", cell: ({ node }) => node },
    { title: "Version", cell: ({ version, newVersion }) => version && [version, " ", newVersion && tag("new version", "accent")] },
  ], data.events, ({ kind, node }) => `${kind} ${node}`)), h("small", null, "The vertical lines of the charts"));
}
