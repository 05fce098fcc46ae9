// The vertices and edges of the whole system.

import { endpoint } from "./api.js";
import { read } from "./live.js";

const KINDS = new Map([
  ["service", "Service"], ["gateway", "Gateway"], ["topic", "Topic"], ["database", "Database"],
  ["outside", "Outside API"], ["clients", "Callers from outside"],
]);

export function readSystem() {
  return read(endpoint("map"));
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

/** The addresses of databases begin alike, and differ at their end. */
export function shortName({ kind, name }) {
  return kind === "database" ? name.replace(/^([a-z]\w*:)+\/*/, "").split(/[/\\]/).slice(-3).join("/") || name : name;
}
