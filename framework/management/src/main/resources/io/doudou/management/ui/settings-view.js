// The settings of all nodes or of one service: chosen values first, and differences marked.

import { endpoint } from "./api.js";
import { h } from "./dom.js";
import { count, isoTime, matches } from "./format.js";
import { read } from "./live.js";
import { logLevel } from "./log-level.js";
import { choices, empty, heading, loaded, searchField, serviceMenu, status, tag } from "./parts.js";
import { readSystem, services } from "./system.js";
import { table } from "./table.js";

const POLL_MILLIS = 10000;
const SHOWN = [["", "All"], ["chosen", "Chosen"], ["differs", "Different"], ["live", "Live"]];

/** The most nodes that are named beside a value. */
const NAMED_MAX = 3;

export function title() {
  return "Settings";
}

export function draw({ query: { service, filter, only = "" } }) {
  const names = services(readSystem().data).filter(({ foreign }) => !foreign).map(({ name }) => name);
  const subject = service ?? (names.length === 1 ? names[0] : "");
  return [
    heading("Settings", `Secrets are masked.${subject ? "" : " Choose a service to change its log level."}`),
    h("div", { class: "toolbar", role: "search", key: "toolbar" },
      choices("Settings to show", "only", only, SHOWN), serviceMenu(names), searchField("filter", "Search names and values")),
    subject && logLevel(subject),
    h("div", { id: "options", class: "card", key: "options" },
      loaded(read(endpoint("settings", { service }), { every: POLL_MILLIS }), (all) => list(all, filter, only))),
  ];
}

function list({ settings, nodes }, filter, only) {
  const found = settings.filter((setting) =>
    (!only || setting[only]) && matches(filter, setting.key, ...setting.values.map(({ value }) => value)));
  if (found.length === 0) {
    return only === "differs" && !filter ? empty("good", "No differences", "All nodes have the same values.")
      : empty("search", "No setting matches", "Change the search.");
  }
  const serving = new Map(nodes.map(({ node, services }) => [node, services.join(", ")]));
  return table([
    { title: "Setting", type: "code key", cell: ({ key, differs, live }) => [key, " ", live && tag("live", "good"), " ", differs && status("differs", "warning")] },
    { title: "Value", cell: ({ values }) => values.map((each) => value(each, serving)) },
    { title: "Must be", type: "minor rule", cell: ({ rule }) => rule },
  ], found, ({ key }) => key, ({ chosen }) => chosen && "chosen");
}

function value({ value, origin, nodes, since = [] }, serving) {
  const names = nodes.map((node, index) => `${node} (${serving.get(node)})${since[index] ? ` since ${isoTime(since[index])}` : ""}`);
  const latest = since.toSorted().at(-1);
  const where = nodes.length > NAMED_MAX ? count(nodes.length, "node") + (latest ? ` since ${isoTime(latest)}` : "") : names.join(", ");
  return h("p", { class: "value" },
    value ? h("code", null, value) : h("i", { class: "quiet" }, "empty"),
    origin !== "the default" && tag(origin, "accent"),
    (nodes.length < serving.size || latest) && h("span", { class: "quiet", title: names.join("\n") }, `on ${where}`));
}
