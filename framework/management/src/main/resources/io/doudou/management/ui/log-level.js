// Changes the log level on all nodes of a service, for a while.

import { endpoint, request } from "./api.js";
import { Change } from "./change.js";
import { h } from "./dom.js";
import { count, isoTime } from "./format.js";
import { read } from "./live.js";
import { section } from "./parts.js";

const LEVELS = ["trace", "debug", "info", "warn", "error"];
const PERIODS = [[300, "5 minutes"], [900, "15 minutes"], [3600, "1 hour"], [14400, "4 hours"]];

const changes = new Change();

export function logLevel(service) {
  const { data } = read(endpoint("service", { name: service }));
  const levels = data?.nodes.map((node) => node.logLevel).filter(Boolean) ?? [];
  const changed = levels.find(({ until }) => until);
  const revert = () => send(service, { level: "", logger: changed.logger });
  const field = (title, control) => h("label", null, title, control);
  return section("Log level", [
    h("form", { id: "log-level", class: "toolbar", onsubmit: (event) => submit(event, service) },
      field("Level", h("select", { name: "level" }, LEVELS.map((level) => h("option", { selected: level === "debug" }, level)))),
      field("of", h("input", { name: "logger", placeholder: "all loggers", "aria-label": "Logger", spellcheck: "false" })),
      field("for", h("select", { name: "seconds", "aria-label": "Period" }, PERIODS.map(([value, text]) => h("option", { value }, text)))),
      h("button", { class: "button primary", key: "change" }, "Change on all nodes"),
      changed && h("button", { type: "button", class: "button", onclick: revert }, "Revert now")),
    changes.outcome(service),
  ], h("p", { class: "quiet" }, [...new Set(levels.map(inWords))].join("; ")));
}

function inWords({ level, logger, until }) {
  return `Now ${level}${logger ? ` for ${logger}` : ""}${until ? ` until ${isoTime(until)}` : ""}`;
}

function submit(event, service) {
  event.preventDefault();
  send(service, Object.fromEntries(new FormData(event.target)));
}

function send(service, { level, ...rest }) {
  changes.run(service, async () => {
    // An empty level reverts, so it is sent too.
    const url = `${endpoint("log-level", { service, ...rest })}&level=${level}`;
    const { changed, until, missing = [] } = await request(url, "PUT");
    const done = `${level ? "Changed" : "Reverted"} on ${count(changed.length, "node")}${until ? `, until ${isoTime(until)}` : ""}.`;
    const left = missing.map(({ node, message }) => ` Not on ${node}: ${message}`).join("");
    return [left ? "warning" : "good", done + left];
  });
}
