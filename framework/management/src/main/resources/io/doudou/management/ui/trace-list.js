// Lists of traces; each row opens the waterfall.

import { endpoint } from "./api.js";
import { h } from "./dom.js";
import { isoTime } from "./format.js";
import { read } from "./live.js";
import { loaded, status } from "./parts.js";
import { href } from "./router.js";
import { millis } from "./traffic.js";

const SHORT_LIST = 4;

/** How many traces are searched for different kinds. */
const SEARCHED_MAX = 50;

/** A list stands still while the reader is about to choose from it. */
export function readTraces(query) {
  return read(endpoint("traces", query), { heldBy: ".traces:hover, .traces :focus-visible" });
}

/** The last failed, the slowest and the last refused traces that meet a filter. */
export function shortTraceLists(filter) {
  const failed = readTraces({ ...filter, kind: "failed", max: SEARCHED_MAX });
  const slow = readTraces({ ...filter, kind: "slow", max: SEARCHED_MAX });
  const refused = readTraces({ ...filter, status: "4xx", max: SEARCHED_MAX });
  if (failed.error?.status === 403) return loaded(failed);
  return [
    shortList(failed, "Failed", { ...filter, kind: "failed" }, "No request has failed."),
    shortList(slow, "Slowest", { ...filter, kind: "slow" }, "No request was recorded yet."),
    refused.data?.traces.length > 0 && shortList(refused, "Refused", { ...filter, status: "4xx" }),
  ];
}

function shortList(source, title, query, nothing) {
  return h("section", { class: ["short", query.kind ?? "refused"], key: title, "aria-label": `${title} traces` },
    h("h3", null, title, h("a", { href: href("traces", "", query), "aria-label": `All ${title.toLowerCase()} traces` }, "All")),
    loaded(source, ({ traces }) => (traces.length > 0 ? traceList(varied(traces)) : h("p", { class: "nothing" }, nothing))));
}

/** The first trace of each kind of failure goes before the repeats, so that a frequent one hides no other. */
function varied(traces) {
  const kinds = Map.groupBy(traces, (trace) => JSON.stringify([trace.service, nameOf(trace), trace.refusal, trace.errorService, trace.error?.split(":")[0]]));
  const shown = [...new Set([...[...kinds.values()].map(([first]) => first), ...traces])].slice(0, SHORT_LIST);
  return traces.filter((trace) => shown.includes(trace));
}

export function traceList(traces) {
  const longest = Math.max(...traces.map(({ duration }) => duration));
  return h("ul", { class: "traces" }, traces.map((trace) => h("li", { key: trace.traceId }, row(trace, longest))));
}

function row(trace, longest) {
  return h("a", { href: href("trace", trace.traceId) },
    h("span", { class: "outcome" }, outcome(trace)),
    h("b", { class: "name", title: trace.name }, nameOf(trace)),
    h("span", { class: "where" }, trace.service),
    h("span", { class: "when" }, isoTime(trace.time)),
    h("span", { class: "share" }, h("i", { class: trace.failed && "failing", style: { width: `${(100 * trace.duration) / longest}%` } })),
    h("span", { class: "took" }, millis(trace.duration)),
    trace.error && h("span", { class: "why", title: trace.error }, shortError(trace)),
    !trace.error && trace.refusal && h("span", { class: "why warning", title: trace.refusal }, trace.refusal));
}

/** The route of a trace or span; of events, statements and jobs, the name. */
export function nameOf({ route, name }) {
  return route || name;
}

/** Without the package of the exception, and with the service if that is another one. */
export function shortError({ error, service, errorService = service }) {
  return (errorService === service ? "" : `${errorService}: `) + error.replace(/^([a-z]\w*\.)+(?=[A-Z])/, "");
}

/** The HTTP status of a trace or span, or a word if it has none. */
export function outcome({ status: code, failed }) {
  return status(String(code || (failed ? "failed" : "ok")), failed ? "bad" : code >= 400 ? "warning" : "good");
}
