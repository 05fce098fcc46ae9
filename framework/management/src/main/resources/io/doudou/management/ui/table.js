// A table whose rows become cards on a narrow screen.

import { h } from "./dom.js";

/**
 * A column has a `title` and a function `cell`; maybe a `type` (a CSS class), a `head` that replaces
 * the title, and its `order` for screen readers. A column without any content is left out.
 */
export function table(columns, rows, key, classOf = () => "") {
  const cells = rows.map((row) => columns.map((column) => column.cell(row) || ""));
  const used = [...columns.keys()].filter((at) => cells.some((row) => String(row[at])));
  return h("table", null,
    h("thead", null, h("tr", null, used.map((at) => head(columns[at])))),
    h("tbody", null, rows.map((row, line) =>
      h("tr", { key: key(row), class: classOf(row) }, used.map((at) => cell(columns[at], cells[line][at]))))));
}

function head({ title, type, head, order }) {
  return h("th", { key: title, scope: "col", class: type, "aria-sort": order }, head ?? title);
}

function cell({ title, type }, content) {
  return h("td", { key: title, class: type, "data-title": title }, String(content) && h("div", null, content));
}
