// One service: its figures, methods, nodes, neighbours, jobs and queues.

import { endpoint } from "./api.js";
import { drawChart } from "./chart.js";
import { h } from "./dom.js";
import { percent, rate } from "./format.js";
import { icon } from "./icons.js";
import { read } from "./live.js";
import { heading, loaded, note, status } from "./parts.js";
import { queues, revealDeadLetters } from "./queues.js";
import { href, pageOf, search } from "./router.js";
import { jobs, methods, neighbours, nodes } from "./service-tables.js";
import { historyOf, nodesOf, readSystem, services } from "./system.js";
import { millis, trafficTiles } from "./traffic.js";

/** The field and format of each chart, in the order of the tiles. */
const CHARTS = [["rate", rate], ["errorShare", percent], ["p99", millis]];

const REGISTRY_POLL_MILLIS = 10000;

export function title({ name }) {
  return name;
}

export function draw({ name, query }) {
  const vertex = services(readSystem().data).find((each) => each.name === name) ?? {};
  return loaded(read(endpoint("service", { name })), (service) => [
    head(service, vertex),
    vertex.foreign
      ? note("unknown", "This service does not run on Doudou for Java. The console knows what it registers, and what its callers measure.")
      : charts(vertex),
    methods(service),
    nodes(service),
    neighbours(service),
    jobs(service),
    queues(service, query),
  ]);
}

export function drawn({ name, query }) {
  revealDeadLetters(query);
  document.querySelectorAll(".chart").forEach((element, at) => drawChart(element, historyOf(name), ...CHARTS[at]));
}

function head(service, vertex) {
  const { name, health } = service;
  const button = (picture, text, address) => h("a", { class: "button", href: address }, icon(picture), text);
  return heading(
    [h("a", { class: "quiet", href: href("services") }, "Services"), h("span", { class: "quiet" }, "/"), name, status(health)],
    [nodesOf(vertex), vertex.versions?.join(", "), vertex.runtime].filter(Boolean).join(" · "),
    button("map", "Map", href("map", "", { filter: name, vertex: `service:${name}` })),
    button("traces", "Traces", href("traces", "", vertex.foreign ? { to: vertex.id } : { service: name })),
    !vertex.foreign && button("settings", "Settings and log level", href("settings", "", { service: name })),
    service.hasDocument && button("document", "Documentation", documentation(service)));
}

/**
 * A node's own page can also call the operations. The browser may not reach other machines, so this
 * node shows their documents.
 */
function documentation({ name, nodes, answeredBy }) {
  if (nodes.some(({ node }) => node === answeredBy)) return "doc";
  const nearby = read("registry.json", { every: REGISTRY_POLL_MILLIS }).data?.nodes
    .filter(({ services, status }) => status === "up" && services.includes(name))
    .map(({ address, pages = address }) => pageOf(pages, "doc"))
    .find((page) => page.startsWith(`${location.protocol}//${location.hostname.replace(/^localhost$/, "127.0.0.1")}:`));
  return nearby ?? `doc${search({ docUrl: endpoint("openapi", { service: name }) })}`;
}

function charts(vertex) {
  return h("div", { class: "charts", key: "charts" }, trafficTiles(vertex).map(([title, value, tone], at) =>
    h("figure", { class: "card" },
      h("figcaption", null, title, h("b", { class: tone }, value)),
      h("div", { class: ["chart", CHARTS[at][0]], "data-kept": true, role: "img", "aria-label": `${title} since this page was opened` }))));
}
