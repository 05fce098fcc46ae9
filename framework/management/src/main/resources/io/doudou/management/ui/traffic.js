// Shows rate, errors and p99, which services, edges and methods all have.

import { h } from "./dom.js";
import { duration, NONE, percent, rate } from "./format.js";

export function millis(value) {
  return value === undefined ? NONE : duration(value * 1000);
}

export function hasTraffic(subject) {
  return subject.rate > 0 || subject.calls > 0;
}

export function hasErrors(subject) {
  return subject.errorShare > 0;
}

/** The three figures as text; dashes without traffic. */
export function figures(subject) {
  return hasTraffic(subject)
    ? { rate: rate(subject.rate), errors: percent(subject.errorShare ?? 0), p99: millis(subject.p99) }
    : { rate: NONE, errors: NONE, p99: NONE };
}

/** For screen readers and tooltips. */
export function trafficInWords(subject) {
  const { rate, errors, p99 } = figures(subject);
  return hasTraffic(subject) ? `${rate}, ${errors} errors, p99 ${p99}` : "no traffic";
}

export function trafficTiles(subject) {
  const { rate, errors, p99 } = figures(subject);
  return [["Rate", rate], ["Errors", errors, hasErrors(subject) && "bad"], ["p99", p99]];
}

export const TRAFFIC_COLUMNS = [
  { title: "Rate", field: "rate", type: "number", cell: (row) => figures(row).rate },
  {
    title: "Errors", field: "errorShare", type: "number",
    cell: (row) => (hasErrors(row) ? h("b", { class: "bad" }, figures(row).errors) : figures(row).errors),
  },
  { title: "p99", field: "p99", type: "number", cell: (row) => figures(row).p99 },
];
