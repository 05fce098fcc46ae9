// The tables of a service's view. Each is left out if it has no rows.

import { diagnosisButtons } from "./diagnosis.js";
import { h } from "./dom.js";
import { bytes, isoTime, number, percent, period, time } from "./format.js";
import { kindIcon } from "./map-drawing.js";
import { listed, section, serviceLink, status, tag } from "./parts.js";
import { href } from "./router.js";
import { vertexOf } from "./system.js";
import { table } from "./table.js";
import { millis, TRAFFIC_COLUMNS } from "./traffic.js";

const WARNINGS_MAX = 20;

export function methods({ name: service, methods = [] }) {
  const traces = ({ name }) => h("a", { href: href("traces", "", { service, route: name }) }, name);
  const [rateColumn, errorsColumn, p99Column] = TRAFFIC_COLUMNS;
  return methods.length > 0 && section("Methods", table([
    { title: "Method", type: "main", cell: traces },
    { title: "Route", type: "code", cell: ({ method, path }) => path && [tag(method, `verb ${method}`), " ", path] },
    { title: "Callers", cell: ({ callers }) => listed(callers?.map(({ from }) => vertexLink(from))) },
    rateColumn, errorsColumn,
    { title: "p50", type: "number", cell: ({ p50 }) => millis(p50) },
    p99Column,
  ], methods, ({ name, route }) => `${name} ${route}`));
}

export function nodes({ name, nodes = [] }) {
  return nodes.length > 0 && section("Nodes", table([
    { title: "Node", type: "code", cell: ({ node, errors }) => h("a", { href: href("traces", "", { service: name, node, kind: errors > 0 && "failed" }) }, node) },
    { title: "Health", cell: health },
    { title: "Version", cell: ({ version }) => version },
    ...TRAFFIC_COLUMNS,
    { title: "Also serves", cell: ({ services }) => listed(services?.filter((each) => each !== name).map(serviceLink)) },
    { title: "Doudou", type: "tight", cell: ({ framework }) => framework },
    { title: "Runtime", type: "minor", cell: ({ runtime }) => runtime },
    { title: "Uptime", type: "tight", cell: ({ uptimeSeconds }) => uptimeSeconds !== undefined && period(uptimeSeconds) },
    { title: "Log level", type: "minor", cell: ({ logLevel }) => logLevel?.level },
    { title: "CPU", type: "number", cell: ({ cpu }) => cpu !== undefined && meter(cpu, percent(cpu)) },
    { title: "Heap", type: "number", cell: (node) => node.heapBytes && meter(node.heapBytes / node.heapMaxBytes, bytes(node.heapBytes)) },
    { title: "Inspect", type: "tight", cell: ({ node, cpu }) => cpu !== undefined && diagnosisButtons(name, node) },
  ], nodes, ({ node }) => node));
}

export function versions({ versions = [] }) {
  return versions.length > 1 && section("Versions", table([
    { title: "Version", type: "main", cell: ({ version }) => version || "none" },
    { title: "Nodes", type: "number", cell: ({ nodes }) => number(nodes) },
    ...TRAFFIC_COLUMNS,
  ], versions, ({ version }) => version));
}

function health({ status: membership = "alive", health, message, checks = [], workers = [] }) {
  const failing = [...checks, ...workers].filter((each) => each.status === "down");
  const details = [message, ...failing.map(({ name, status, error }) => `${name}: ${error ?? status}`)];
  return [status(membership === "alive" ? health : membership), details.filter(Boolean).map((text) => h("small", null, text))];
}

function meter(share, text) {
  return [text, h("span", { class: "meter" }, h("i", { style: { width: `${Math.min(100, 100 * share)}%` } }))];
}

export function neighbours({ callers = [], callees = [] }) {
  const edges = (title, all, end) => all.length > 0 && section(title, table([
    { title: "Name", type: "main", cell: (edge) => [kindIcon(vertexOf(edge[end])), vertexLink(edge[end])] },
    ...TRAFFIC_COLUMNS,
  ], all, (edge) => edge[end]));
  return callers.length + callees.length > 0 &&
    h("div", { class: "pair", key: "neighbours" }, edges("Called by", callers, "from"), edges("Uses", callees, "to"));
}

export function jobs({ name: service, jobs = [] }) {
  const traces = ({ name }) => h("a", { href: href("traces", "", { service, route: name }) }, name);
  return jobs.length > 0 && section("Jobs", table([
    { title: "Job", type: "main", cell: (job) => [traces(job), job.running && tag("running", "good"), job.lastFailed && status("failed")] },
    { title: "Schedule", cell: ({ schedule }) => schedule },
    { title: "Node", type: "code", cell: ({ node }) => node },
    { title: "Last run", cell: lastRun },
    { title: "Last success", cell: ({ lastSuccessAt }) => isoTime(lastSuccessAt) },
    { title: "Next run", cell: ({ nextAt }) => isoTime(nextAt) },
    { title: "Runs", type: "number", cell: ({ runs }) => number(runs) },
    { title: "Failures", type: "number", cell: ({ failures }) => h("span", { class: failures > 0 && "bad" }, number(failures)) },
  ], jobs, ({ name, node }) => `${name} ${node}`));
}

export function warnings({ warnings = [] }) {
  const latest = warnings.toSorted((one, other) => other.timeMicros - one.timeMicros).slice(0, WARNINGS_MAX);
  return latest.length > 0 && section("Warnings outside of requests", table([
    { title: "Time", type: "tight", cell: ({ timeMicros }) => time(timeMicros) },
    { title: "Level", cell: ({ level }) => tag(level, level === "error" ? "bad" : "warning") },
    { title: "Node", type: "tight", cell: ({ node }) => node },
    { title: "Message", type: "code", cell: ({ message, logger }) => [message, h("small", null, logger)] },
  ], latest, ({ node }) => node));
}

function lastRun({ lastStartAt, lastTraceId }) {
  return lastTraceId ? h("a", { href: href("trace", lastTraceId) }, isoTime(lastStartAt)) : isoTime(lastStartAt);
}

function vertexLink(id) {
  const { kind, name } = vertexOf(id);
  return kind === "service" ? serviceLink(name) : name;
}
