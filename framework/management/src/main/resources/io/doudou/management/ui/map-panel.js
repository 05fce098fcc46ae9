// The panel beside the map: the chosen vertex or edge, with its failed and slow traces.

import { h } from "./dom.js";
import { icon } from "./icons.js";
import { kindIcon } from "./map-drawing.js";
import { status, tiles } from "./parts.js";
import { href, hrefWith } from "./router.js";
import { isService, kindOf, nodesOf, services, vertexOf } from "./system.js";
import { shortTraceLists } from "./trace-list.js";
import { trafficTiles } from "./traffic.js";

export function panel(system, { vertex, from, to }) {
  if (vertex) return ofVertex(system.vertices.find(({ id }) => id === vertex) ?? vertexOf(vertex));
  if (from && to) return ofEdge(system.edges.find((edge) => edge.from === from && edge.to === to) ?? { from, to });
  return ofSystem(system);
}

export function hrefWithoutChoice() {
  return hrefWith({ vertex: "", from: "", to: "" });
}

function ofSystem(system) {
  const all = services(system);
  const unwell = system.vertices.filter(({ health }) => health === "down" || health === "degraded").length;
  const failing = all.filter(({ errorShare }) => errorShare > 0).length;
  return [
    h("header", null, h("div", null, h("h2", null, "Whole system"), h("p", null, "Choose a box or an edge to narrow this down."))),
    tiles([["Services", String(all.length)], ["With errors", String(failing), failing > 0 && "bad"],
      ["Unhealthy", String(unwell), unwell > 0 && "warning"]]),
    shortTraceLists({}),
  ];
}

function ofVertex(vertex) {
  if (!isService(vertex)) {
    return [head(vertex, vertex.name, kindOf(vertex)), shortTraceLists(vertex.kind === "clients" ? {} : { to: vertex.id })];
  }
  return [
    head(vertex, vertex.name, [status(vertex.health ?? "unknown"), ` ${nodesOf(vertex)}`]),
    tiles(trafficTiles(vertex)),
    h("a", { class: "button wide", href: href("service", vertex.name) }, "History, nodes and methods", icon("call")),
    shortTraceLists(vertex.foreign || vertex.nodesUp === 0 ? { to: vertex.id } : { service: vertex.name }),
  ];
}

function ofEdge(edge) {
  const title = `${vertexOf(edge.from).name} → ${vertexOf(edge.to).name}`;
  const origin = edge.calls > 0 ? "In the last minute" : "No traffic in the last minute";
  return [head({ kind: "call" }, title, origin), tiles(trafficTiles(edge)), shortTraceLists({ from: edge.from, to: edge.to })];
}

function head(vertex, title, text) {
  return h("header", null, kindIcon(vertex),
    h("div", null, h("h2", null, title), h("p", null, text)),
    h("a", { class: "button plain", href: hrefWithoutChoice(), title: "Close (Esc)", "aria-label": "Close" }, icon("close")));
}
