// Says what the page lacks: the node that served it, or nodes that did not respond.

import { h } from "./dom.js";
import { count } from "./format.js";
import { icon } from "./icons.js";

/** The most nodes that the first line names. */
const NAMED_MAX = 3;

export function banner(sources, failure) {
  if (failure) {
    return h("p", { class: "banner bad" }, icon("bad"), `${failure} The page shows its last known state.`);
  }
  const missing = sources.flatMap(({ data }) => data?.missing ?? []).filter(({ reason }) => reason !== "foreign");
  const nodes = [...new Map(missing.map((each) => [each.node, each])).values()];
  return nodes.length > 0 && h("details", { class: "banner warning" }, summary(nodes), h("ul", null, nodes.map(reason)));
}

function summary(nodes) {
  const names = nodes.slice(0, NAMED_MAX).map(name).join(", ");
  const more = nodes.length > NAMED_MAX ? ` and ${nodes.length - NAMED_MAX} more` : "";
  return h("summary", null, icon("warning"),
    h("span", null, h("b", null, `${count(nodes.length, "node is", "nodes are")} missing: `), `${names}${more}. `,
      h("u", null, "Why?")));
}

function reason(node) {
  const loss = node.reason === "dead" ? "The spans of a dead node are gone." : "Its figures and spans are left out.";
  return h("li", { key: node.node }, h("b", null, name(node)), `: ${node.message ?? node.reason} ${loss}`);
}

function name({ node, services = [] }) {
  return services.length > 0 ? `${node} (${services.join(", ")})` : node;
}
