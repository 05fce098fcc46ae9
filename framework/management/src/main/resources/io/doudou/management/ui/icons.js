// The icons: outlines on a grid of 24 by 24.

import { h } from "./dom.js";

const RING = "M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0";

const PATHS = {
  map: "M3 9.5h5v5H3zM16 3.5h5v5h-5zM16 15.5h5v5h-5zM8 12h4M16 6h-4v12h4",
  service: "M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5l8-4.5M12 12v9",
  gateway: "M5 21V10a7 7 0 0 1 14 0v11M3 21h18M9 14h6M12.5 11l3 3l-3 3",
  topic: "M3 6h18v12H3zM3 7l9 6.5L21 7",
  database: "M5 6a7 3 0 1 0 14 0a7 3 0 1 0-14 0v12a7 3 0 0 0 14 0V6M5 12a7 3 0 0 0 14 0",
  outside: `${RING}M3 12h18M12 3c-5 5-5 13 0 18c5-5 5-13 0-18`,
  traces: "M4 6h11M8 12h12M11 18h6",
  nodes: "M4 4h16v7H4zM4 13h16v7H4zM7.5 7.5h.5M7.5 16.5h.5",
  settings: "M4 7h9M17 7h3M4 17h3M11 17h9M13 7a2 2 0 1 0 4 0a2 2 0 1 0-4 0M7 17a2 2 0 1 0 4 0a2 2 0 1 0-4 0",
  document: "M6 3h8l5 5v13H6zM14 3v5h5M9.5 13h6M9.5 17h4",
  clients: "M8 8a4 4 0 1 0 8 0a4 4 0 1 0-8 0M4.5 20.5a7.5 6 0 0 1 15 0",
  call: "M4 12h15M14 7l5 5l-5 5",
  clock: `${RING}M12 7v5l3 2`,
  good: `${RING}M8.5 12.5l2.5 2.5l4.5-5.5`,
  warning: "M12 4l9.5 16h-19zM12 10v4M12 17v.2",
  bad: `${RING}M9 9l6 6M15 9l-6 6`,
  unknown: `${RING}M8.5 12h7`,
  lock: "M5 11h14v9H5zM8 11V8a4 4 0 0 1 8 0v3",
  search: "M4 11a7 7 0 1 0 14 0a7 7 0 1 0-14 0M16 16l4.5 4.5",
  plus: "M12 5v14M5 12h14",
  minus: "M5 12h14",
  fit: "M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5",
  down: "M7 10l5 5l5-5",
  close: "M6 6l12 12M18 6L6 18",
  pause: "M9 6v12M15 6v12",
  play: "M8 5l11 7l-11 7z",
  replay: "M4.5 13a7.5 7.5 0 1 0 2-6.3L4 9.5M4 4.5v5h5",
};

/** An icon is decoration; the text beside it, or the label of its button, says the same. */
export function icon(name) {
  const d = Object.hasOwn(PATHS, name) ? PATHS[name] : PATHS.service;
  return h("svg", { class: "icon", viewBox: "0 0 24 24", "aria-hidden": "true" }, h("path", { d }));
}
