// The bar at the top: the views, and whether the page is live.

import { h } from "./dom.js";
import { icon } from "./icons.js";
import { isPaused, togglePause } from "./live.js";
import { iconButton } from "./parts.js";
import { href } from "./router.js";

/** The title, the icon, and the views that belong to each entry. */
const ENTRIES = [
  ["Map", "map", ["map"]],
  ["Services", "service", ["services", "service"]],
  ["Traces", "traces", ["traces", "trace"]],
  ["Nodes", "nodes", ["nodes"]],
  ["Settings", "settings", ["settings"]],
];

/** `folder` leads from another page to the console. */
export function navigation(current, folder = "") {
  return [
    ENTRIES.map(([title, picture, views]) =>
      h("a", { href: folder + href(views[0]), "aria-current": views.includes(current) && "page" }, icon(picture), title)),
    h("a", { href: "doc", "aria-current": current === "doc" && "page" }, icon("document"), "API"),
  ];
}

export function tools(failure) {
  const state = isPaused() ? "Paused" : failure ? "Offline" : "Live";
  return [
    h("a", { href: "prometheus", class: "quiet" }, "Metrics"),
    h("span", { id: "live", class: ["live", state.toLowerCase()] }, state),
    isPaused() ? iconButton("play", "Resume updates", togglePause) : iconButton("pause", "Pause updates", togglePause),
  ];
}
