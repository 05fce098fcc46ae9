// Finds traces: recent, slow or failed ones, by service, route, status, id, node or time.

import { h } from "./dom.js";
import { count, isoTime, number } from "./format.js";
import { icon } from "./icons.js";
import { choices, empty, heading, loaded, menu, searchField, section, serviceMenu } from "./parts.js";
import { href, hrefWith } from "./router.js";
import { readSystem, services, vertexOf } from "./system.js";
import { table } from "./table.js";
import { nameOf, readTraces, shortError, traceList } from "./trace-list.js";

const LISTED_MAX = 100;
const KINDS = [["recent", "Recent"], ["slow", "Slow"], ["failed", "Failed"]];

export function title() {
  return "Traces";
}

export function draw({ query }) {
  const { kind = "recent", service, route, id, from, to, node, minutes } = query;
  // A status that is still being typed matches its class.
  const status = /^[1-5]\d\d$/.test(query.status) ? query.status : query.status?.replace(/^([1-5]).{0,2}$/, "$1xx");
  const filter = { service, route, status, id: id?.trim(), from, to, node, minutes };
  const source = readTraces({ ...filter, kind, max: LISTED_MAX });
  return [
    heading("Traces", "Each node keeps its own spans in memory, and prefers failed and slow ones. The spans of a dead node are gone."),
    h("div", { class: "toolbar", role: "search", key: "toolbar" },
      choices("Kind of traces", "kind", kind, KINDS),
      serviceMenu(services(readSystem().data).map(({ name }) => name)),
      menu("node", "Node", "All nodes", source.data?.nodes?.toSorted() ?? []),
      menu("minutes", "Time", "Any time", ["1", "5", "15", "60"], (value) => `Last ${count(Number(value), "minute")}`),
      searchField("route", "Route"), searchField("status", "Status"), searchField("id", "Request id or trace id"),
      to && edgeFilter(from, to)),
    source.data?.groups?.length > 0 && groups(source.data.groups),
    h("div", { class: "card", key: "list" }, loaded(source, ({ traces }) =>
      traces.length > 0 ? [columnTitles(), traceList(traces)] : nothing(kind, filter))),
  ];
}

function groups(all) {
  return section("Kinds of failures", table([
    { title: "Count", type: "number", cell: (group) => h("b", null, group.atLeast && "≥ ", number(group.count)) },
    { title: "Where", cell: (group) => [h("a", { href: href("trace", group.traceId) }, nameOf(group)), h("small", null, group.service)] },
    { title: "Reason", cell: (group) => [group.error && shortError(group), group.line && h("small", null, group.line)] },
    { title: "Nodes", type: "minor", cell: ({ nodes }) => (nodes.length > 2 ? count(nodes.length, "node") : nodes.join(", ")) },
    { title: "First", type: "tight", cell: ({ first }) => isoTime(first) },
    { title: "Last", type: "tight", cell: ({ last }) => isoTime(last) },
  ], all, ({ service, name, line }) => `${service} ${name} ${line}`), h("small", null, "Of the last hour at most, also those whose traces are gone"));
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
