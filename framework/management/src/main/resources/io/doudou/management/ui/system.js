// The vertices and edges of the whole system, and their figures since the page was opened.

import { endpoint } from "./api.js";
import { read } from "./live.js";

/** Five minutes, at one sample in two seconds. */
const SAMPLES_MAX = 150;

const KINDS = new Map([
  ["service", "Service"], ["gateway", "Gateway"], ["topic", "Topic"], ["database", "Database"],
  ["outside", "Outside API"], ["clients", "Callers from outside"],
]);

let samples = new Map();
let sampled;

export function readSystem() {
  const source = read(endpoint("map"));
  if (source.data && source.data !== sampled) sample(source.data);
  return source;
}

function sample(system) {
  const at = Date.parse(system.at) / 1000;
  sampled = system;
  samples = new Map(services(system).map((vertex) =>
    [vertex.name, [...historyOf(vertex.name), { ...vertex, at }].slice(-SAMPLES_MAX)]));
}

export function historyOf(service) {
  return samples.get(service) ?? [];
}

export function isService(vertex) {
  return vertex.kind === "service" || vertex.kind === "gateway";
}

export function services(system) {
  return system?.vertices.filter(isService) ?? [];
}

export function kindOf(vertex) {
  return KINDS.get(vertex.kind) ?? vertex.kind;
}

/** The kind and name of a vertex, from its id. */
export function vertexOf(id) {
  const [, kind, name] = /^([^:]*):?(.*)$/s.exec(id);
  return { id, kind, name: kind === "clients" ? "Clients" : name };
}

/** "2 nodes", or "1 of 2 nodes" if some are not up. */
export function nodesOf({ nodes = 0, nodesUp = 0 }) {
  if (nodes === 0) return "no nodes";
  return `${nodesUp < nodes ? `${nodesUp} of ` : ""}${nodes} ${nodes === 1 ? "node" : "nodes"}`;
}
