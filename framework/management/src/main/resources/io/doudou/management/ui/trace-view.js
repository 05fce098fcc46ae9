// One trace: its cause, its waterfall, and the details of one span, at first those of the cause.

import { endpoint } from "./api.js";
import { h } from "./dom.js";
import { count, isoTime } from "./format.js";
import { icon } from "./icons.js";
import { read } from "./live.js";
import { heading, loaded, note } from "./parts.js";
import { href, hrefWith } from "./router.js";
import { spanDetails } from "./span-details.js";
import { nameOf, outcome } from "./trace-list.js";
import { millis } from "./traffic.js";
import { waterfall } from "./waterfall.js";

/** Events that the request has published may be delivered later. */
const POLL_MILLIS = 5000;

const CAUSES = new Map([
  ["failure", ["bad", "Cause of the failure"]], ["refusal", ["warning", "Why it was not served"]], ["time", ["clock", "Where the time went"]],
]);

let revealed;

export function title({ name }) {
  return `Trace ${name}`;
}

export function draw({ name, query }) {
  return loaded(read(endpoint("trace", { id: name }), { every: POLL_MILLIS }), (trace) => {
    const find = (id) => trace.spans.find(({ spanId }) => spanId === id);
    const chosen = find(query.span) ?? find(trace.cause?.spanId) ?? trace.spans[0];
    return [
      head(trace),
      trace.cause && cause(trace.cause),
      trace.others?.map(other),
      [...new Set(trace.gaps?.map(({ message }) => message))].map((message) => note("warning", message)),
      h("div", { class: "trace", key: "trace" }, waterfall(trace, chosen), spanDetails(chosen)),
    ];
  });
}

/** Scrolls the waterfall, not the page, to a span that has just been chosen. */
export function drawn() {
  const row = document.querySelector(".span[aria-selected=true]");
  if (!row || row === revealed) return;
  revealed = row;
  const list = row.parentElement;
  const top = row.offsetTop - list.scrollTop;
  if (top < 0 || top + row.offsetHeight > list.clientHeight) list.scrollTop = row.offsetTop - list.clientHeight / 2;
}

function head({ spans, traceId, requestId, time, duration, failed }) {
  const services = new Set(spans.map(({ service }) => service));
  const summary = [millis(duration), count(spans.length, "span"), count(services.size, "service"), isoTime(time)];
  return heading(
    [h("a", { class: "quiet", href: href("traces") }, "Traces"), h("span", { class: "quiet" }, "/"), nameOf(spans[0]),
      outcome({ status: spans[0].status, failed })],
    summary.join(" · "),
    h("dl", { class: "ids" }, [["Request id", requestId], ["Trace id", traceId]].map(([name, id]) =>
      id && [h("dt", null, name), h("dd", null, id)])));
}

function cause({ spanId, kind, message, line }) {
  const [picture, title] = CAUSES.get(kind) ?? CAUSES.get("time");
  return h("a", { id: "cause", class: ["cause", kind], href: hrefWith({ span: spanId }) },
    icon(picture), h("span", null, h("b", null, title), message, line && h("code", null, `at ${line}`)));
}

function other(trace) {
  return note("unknown", [h("a", { href: href("trace", trace.traceId) }, "Another trace"), ` has this request id: ${isoTime(trace.time)} `, outcome(trace)]);
}
