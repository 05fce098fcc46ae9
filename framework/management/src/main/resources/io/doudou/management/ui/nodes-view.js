// Every node that the registry knows, live, and the registry's own metrics.

import { h } from "./dom.js";
import { count, isoTime, matches, number, period } from "./format.js";
import { empty, heading, listed, loaded, note, searchField, serviceLink, status } from "./parts.js";
import { readRegistry } from "./registry.js";
import { pageOf } from "./router.js";
import { table } from "./table.js";

export { leaveRegistry as left } from "./registry.js";

const STATUSES = ["up", "suspect", "left", "dead"];

export function title() {
  return "Nodes";
}

export function failure() {
  return readRegistry().failure;
}

export function draw({ query }) {
  const registry = readRegistry();
  return [
    heading("Nodes", registry.nodes && summary(registry), searchField("filter", "Filter by name or address")),
    ownHealth(registry),
    h("div", { id: "nodes", class: "card", key: "nodes" }, loaded({ data: registry.nodes }, () => nodes(registry, query.filter))),
    registry.figures?.length > 0 && metrics(registry.figures),
    h("p", { class: "quiet", key: "programs" }, "For programs: ", h("a", { href: "registry.json" }, "registry.json")),
  ];
}

function summary({ nodes, cluster }) {
  const byStatus = Map.groupBy(nodes, (node) => node.status);
  const counts = STATUSES.filter((word) => byStatus.has(word)).map((word) => `${byStatus.get(word).length} ${word}`);
  return [count(nodes.length, "node"), ...counts].join(" · ") +
    (cluster ? "" : ". No cluster is joined: these are the nodes that this process knows by itself.");
}

function ownHealth({ figures = [] }) {
  const score = figures.find(({ name }) => name === "doudou_gossip_health_score")?.value;
  return score > 0 && note("warning",
    `This node's own health score is ${score}, not 0: it misses responses to its probes, and waits longer before it suspects others.`);
}

function nodes({ nodes, received }, filter) {
  const found = nodes.filter((row) => matches(filter, row.node, row.address, ...servicesOf(row)));
  const since = (performance.now() - received) / 1000;
  return found.length === 0 ? empty("search", "No nodes", "The registry has no node with this name or address.") : table([
    { title: "Services", cell: (row) => listed(servicesOf(row).map(serviceLink)) },
    { title: "Hostname", type: "code", cell: ({ node }) => node },
    { title: "Address", type: "code", cell: address },
    { title: "Status", cell: (row) => status(row.status) },
    { title: "Uptime", type: "tight", cell: ({ uptimeSeconds }) => uptimeSeconds !== undefined && period(uptimeSeconds + since) },
    { title: "Runtime", cell: ({ runtime }) => runtime },
    { title: "Doudou", cell: ({ framework }) => framework },
    { title: "Built by", type: "minor", cell: ({ buildUser }) => buildUser },
    { title: "Built", type: "minor", cell: ({ buildTime }) => isoTime(buildTime) },
    { title: "Note", type: "code", cell: ({ note }) => note },
  ], found, ({ service, node, address }) => JSON.stringify([service, node, address]));
}

function servicesOf({ service, services }) {
  return services.length > 0 ? services : [service].filter(Boolean);
}

function address({ address, pages = address }) {
  const href = pageOf(pages, "doc");
  return href ? h("a", { href, target: "_blank", rel: "noopener noreferrer", title: "The documentation of this node" }, address) : address;
}

function metrics(figures) {
  return h("details", { class: "card" }, h("summary", null, "Metrics of this node in the cluster"), table([
    { title: "Metric", type: "code", cell: metricName },
    { title: "Value", type: "number", cell: metricValue },
    { title: "Meaning", cell: ({ help }) => help },
  ], figures, metricName));
}

function metricName({ name, labels }) {
  const pairs = Object.entries(labels).map(([label, value]) => `${label}="${value}"`).join(",");
  return pairs ? `${name}{${pairs}}` : name;
}

function metricValue({ name, value }) {
  return name.endsWith("_seconds") && value !== null ? `${(value * 1000).toFixed(1)} ms` : number(value);
}
