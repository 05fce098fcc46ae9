// Finds traces: recent, slow or failed ones, by service, route, status or id.

import { h } from "./dom.js";
import { icon } from "./icons.js";
import { choices, empty, heading, loaded, searchField, serviceMenu } from "./parts.js";
import { hrefWith } from "./router.js";
import { readSystem, services, vertexOf } from "./system.js";
import { readTraces, traceList } from "./trace-list.js";

const LISTED_MAX = 100;
const KINDS = [["recent", "Recent"], ["slow", "Slow"], ["failed", "Failed"]];

export function title() {
  return "Traces";
}

export function draw({ query }) {
  const { kind = "recent", service, route, id, from, to } = query;
  // A status that is still being typed matches its class.
  const status = /^[1-5]\d\d$/.test(query.status) ? query.status : query.status?.replace(/^([1-5]).{0,2}$/, "$1xx");
  const filter = { service, route, status, id: id?.trim(), from, to };
  return [
    heading("Traces", "Each node keeps its own spans in memory, and prefers failed and slow ones. The spans of a dead node are gone."),
    h("div", { class: "toolbar", role: "search", key: "toolbar" },
      choices("Kind of traces", "kind", kind, KINDS),
      serviceMenu(services(readSystem().data).map(({ name }) => name)),
      searchField("route", "Route"), searchField("status", "Status"), searchField("id", "Request id or trace id"),
      to && edgeFilter(from, to)),
    h("div", { class: "card", key: "list" }, loaded(readTraces({ ...filter, kind, max: LISTED_MAX }), ({ traces }) =>
      traces.length > 0 ? [columnTitles(), traceList(traces)] : nothing(kind, filter))),
  ];
}

function columnTitles() {
  return h("div", { class: "trace-columns", "aria-hidden": "true" },
    ["Status", "Request, event or job", "Service", "Time", "Duration"].map((text) => h("span", null, text)));
}

function edgeFilter(from, to) {
  const text = `${from ? vertexOf(from).name : "All"} → ${vertexOf(to).name}`;
  return h("a", { class: "button", href: hrefWith({ from: "", to: "" }), "aria-label": `Remove the filter ${text}` }, text, icon("close"));
}

function nothing(kind, filter) {
  if (Object.values(filter).some(Boolean)) {
    return empty("search", "No trace matches", "It may have made room for newer ones, or its node has stopped.");
  }
  return kind === "failed" ? empty("good", "No request has failed", "Failed requests, events and jobs appear here.")
    : empty("traces", "No traces yet", "Send a request, for example from the ", h("a", { href: "doc" }, "API page"), ".");
}
