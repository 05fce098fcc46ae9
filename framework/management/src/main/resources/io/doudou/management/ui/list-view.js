// Everything on the map as a table that can be filtered and sorted; it serves large systems.

import { h } from "./dom.js";
import { count, matches } from "./format.js";
import { icon } from "./icons.js";
import { kindIcon } from "./map-drawing.js";
import { empty, heading, loaded, searchField, section, serviceLink, status } from "./parts.js";
import { href, hrefWith } from "./router.js";
import { isService, kindOf, nodesOf, readSystem, services, vertexOf } from "./system.js";
import { table } from "./table.js";
import { TRAFFIC_COLUMNS } from "./traffic.js";

/** The most neighbours that a row names. */
const NAMED_MAX = 4;

export function title() {
  return "Services";
}

export function draw({ query }) {
  const source = readSystem();
  return [
    heading("Services", source.data && `${count(services(source.data).length, "service")}, with the figures of the last minute`,
      searchField("filter", "Filter by name")),
    loaded(source, (system) => lists(system, query)),
  ];
}

function lists({ vertices, edges }, { filter, sort = "name" }) {
  const found = vertices.filter(({ name, kind }) => kind !== "clients" && matches(filter, name)).sort(order(sort));
  if (found.length === 0) return empty("search", "Nothing found", "No service, topic, database or outside API has this name.");
  const { true: served, false: others } = Object.groupBy(found, isService);
  return [
    served && h("div", { class: "card", key: "services" }, table(serviceColumns(edges, sort), served, ({ id }) => id)),
    others && section("Topics, databases and outside APIs", table(otherColumns(edges), others, ({ id }) => id)),
  ];
}

/** The largest figure first, then by name. */
function order(field) {
  return (one, other) => (other[field] ?? 0) - (one[field] ?? 0) || one.name.localeCompare(other.name);
}

function serviceColumns(edges, sort) {
  const calls = Map.groupBy(edges, ({ from }) => from);
  return [
    { title: "Service", field: "name", type: "main", cell: (vertex) => [kindIcon(vertex), serviceLink(vertex.name)] },
    { title: "Health", cell: ({ health }) => status(health) },
    { title: "Nodes", type: "tight", cell: nodesOf },
    { title: "Version", cell: ({ versions }) => versions?.join(", ") },
    { title: "Runtime", type: "minor tight", cell: ({ runtime }) => runtime },
    { title: "Uses", type: "minor", cell: ({ id }) => names(calls.get(id)?.map(({ to }) => to)) },
    ...TRAFFIC_COLUMNS,
  ].map((column) => (column.field ? sortable(column, sort) : column));
}

function sortable(column, sort) {
  const isSorted = column.field === sort;
  return {
    ...column,
    order: isSorted && (sort === "name" ? "ascending" : "descending"),
    head: h("a", { href: hrefWith({ sort: column.field }) }, column.title, isSorted && icon("down")),
  };
}

function otherColumns(edges) {
  const link = ({ id, name }) => h("a", { href: href("map", "", { filter: name, vertex: id }) }, name);
  return [
    { title: "Name", type: "main", cell: (vertex) => [kindIcon(vertex), link(vertex)] },
    { title: "Kind", cell: kindOf },
    { title: "Used by", cell: ({ id }) => names(edges.filter(({ to }) => to === id).map(({ from }) => from)) },
    { title: "Delivered to", cell: ({ id }) => names(edges.filter(({ from }) => from === id).map(({ to }) => to)) },
  ];
}

function names(ids = []) {
  const more = ids.length > NAMED_MAX ? ` and ${ids.length - NAMED_MAX} more` : "";
  return ids.slice(0, NAMED_MAX).map((id) => vertexOf(id).name).join(", ") + more;
}
