// The spans of a trace on one time axis, as a tree that the arrow keys move through.

import { h } from "./dom.js";
import { count } from "./format.js";
import { icon } from "./icons.js";
import { tag } from "./parts.js";
import { replaceQuery } from "./router.js";
import { vertexOf } from "./system.js";
import { nameOf } from "./trace-list.js";
import { millis } from "./traffic.js";

/** Services get these hues in turn; red is left to failures. */
const HUES = [275, 190, 70, 320, 145, 235, 105, 295];
const INDENT_MAX = 12;

const KINDS = new Map([
  ["server", ["service", "Request"]], ["client", ["call", "Call"]], ["publish", ["topic", "Publication"]],
  ["receive", ["topic", "Delivery"]], ["sql", ["database", "Statement"]], ["job", ["clock", "Job"]], ["wait", ["clock", "Wait"]],
]);

export function spanKind({ kind }) {
  const [picture, title] = KINDS.get(kind) ?? ["service", kind];
  return { picture, title };
}

export function waterfall({ spans, gaps = [], cause }, chosen) {
  const total = Math.max(0.001, ...spans.map(({ start, duration }) => start + duration));
  const services = [...new Set(spans.map(({ service }) => service))];
  const marks = (span) => [
    span.runs && tag(`× ${span.runs}`, "accent"),
    span.spanId === cause?.spanId && tag(cause.kind === "time" ? "slowest" : "cause", cause.kind === "failure" ? "bad" : "warning"),
    gaps.some(({ spanId }) => spanId === span.spanId) && tag("spans missing", "warning"),
    span.logs?.length > 0 && tag(count(span.logs.length, "log")),
  ];
  return h("div", { class: "card waterfall" },
    h("div", { class: "axis", "aria-hidden": "true" }, h("span", null, "Span"),
      h("div", null, [0, 0.5, 1].map((share) => h("span", null, millis(total * share))))),
    h("div", { role: "tree", "aria-label": "Spans", onkeydown: move }, spans.map((span) =>
      row(span, span === chosen, HUES[services.indexOf(span.service) % HUES.length], marks(span), bar(span, total)))));
}

function row(span, isChosen, hue, marks, timeline) {
  return h("div", {
    key: span.spanId, class: ["span", span.failed && "failing"], role: "treeitem", tabindex: isChosen ? 0 : -1,
    "aria-level": span.depth + 1, "aria-selected": String(isChosen),
    style: { "--hue": hue, "--depth": Math.min(span.depth, INDENT_MAX) },
    onclick: () => replaceQuery({ span: span.spanId }),
  },
  h("span", { class: "what", title: `${span.service}: ${span.name}` },
    h("span", { class: "who" }, icon(spanKind(span).picture), h("span", null, span.service)),
    h("span", { class: "name" }, verb(span), nameOf(span)),
    span.failed && h("span", { class: "bad", role: "img", "aria-label": "failed" }, icon("bad")), marks),
  timeline);
}

function verb({ kind, target }) {
  const words = { client: target && `calls ${vertexOf(target).name} `, publish: "publishes ", receive: "receives " }[kind];
  return words && h("span", { class: "quiet" }, words);
}

function bar({ start, duration, runs, self, logs = [] }, total) {
  const place = (millis) => `${Math.max(0, Math.min(100, (100 * millis) / total))}%`;
  return h("span", { class: "timeline" },
    h("span", { class: "track" }, h("i", { class: runs && "repeated", style: { left: place(start), width: place(duration) } }),
      logs.map(({ at }) => h("u", { style: { left: place(at) } }))),
    h("span", { class: "took" }, millis(runs ? self : duration)));
}

function move(event) {
  const row = event.target;
  const next = {
    ArrowDown: row.nextElementSibling, ArrowUp: row.previousElementSibling,
    Home: row.parentElement.firstElementChild, End: row.parentElement.lastElementChild,
  }[event.key];
  if (!next) return;
  event.preventDefault();
  next.focus();
  next.click();
}
