// One service: its figures, methods, nodes, neighbours, jobs and queues.

import { endpoint } from "./api.js";
import { diagnosis } from "./diagnosis.js";
import { h } from "./dom.js";
import { charts, drawCharts, events, readHistory } from "./history.js";
import { icon } from "./icons.js";
import { read } from "./live.js";
import { heading, loaded, note, status } from "./parts.js";
import { queues, revealDeadLetters } from "./queues.js";
import { href, pageOf, search } from "./router.js";
import { jobs, methods, neighbours, nodes, versions, warnings } from "./service-tables.js";
import { nodesOf, readSystem, services } from "./system.js";

const REGISTRY_POLL_MILLIS = 10000;

export function title({ name }) {
  return name;
}

export function draw({ name, query }) {
  const vertex = services(readSystem().data).find((each) => each.name === name) ?? {};
  return loaded(read(endpoint("service", { name })), (service) => [
    head(service, vertex),
    vertex.foreign &&
      note("unknown", "This service does not run on Doudou for Java. The console knows what it registers, and what its callers measure."),
    charts(vertex, readHistory(name)),
    h("div", { class: "pair", key: "changes" }, events(readHistory(name)), versions(service)),
    nodes(service),
    diagnosis(name),
    methods(service),
    neighbours(service),
    jobs(service),
    queues(service, query),
    warnings(service),
  ]);
}

export function drawn({ name, query }) {
  revealDeadLetters(query);
  if (document.querySelector(".chart")) drawCharts(readHistory(name));
}

function head(service, vertex) {
  const { name, health } = service;
  const button = (picture, text, address) => h("a", { class: "button", href: address }, icon(picture), text);
  return heading(
    [h("a", { class: "quiet", href: href("services") }, "Services"), h("span", { class: "quiet" }, "/"), name, status(health)],
    [nodesOf(vertex), vertex.versions?.join(", "), vertex.runtime].filter(Boolean).join(" · "),
    button("map", "Map", href("map", "", { filter: name, vertex: `service:${name}` })),
    button("traces", "Traces", href("traces", "", vertex.foreign || vertex.nodesUp === 0 ? { to: vertex.id } : { service: name })),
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
