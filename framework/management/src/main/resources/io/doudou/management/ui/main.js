// Starts the console, and draws the view that the address names.

import { banner } from "./banner.js";
import { patch } from "./dom.js";
import { navigation, tools } from "./header.js";
import * as listView from "./list-view.js";
import { redraw, sourcesInUse, start } from "./live.js";
import * as mapView from "./map-view.js";
import * as nodesView from "./nodes-view.js";
import { empty } from "./parts.js";
import { leaveOldPath, route } from "./router.js";
import * as serviceView from "./service-view.js";
import * as settingsView from "./settings-view.js";
import { takeToken } from "./token.js";
import * as traceView from "./trace-view.js";
import * as tracesView from "./traces-view.js";

// A view has `title(route)` and `draw(route)`. It may have `drawn(route)`, for what needs its
// elements in the page; `left()`; and `failure()`, if it has a connection of its own.
const VIEWS = new Map([
  ["map", mapView],
  ["services", listView],
  ["service", serviceView],
  ["traces", tracesView],
  ["trace", traceView],
  ["nodes", nodesView],
  ["settings", settingsView],
]);

const UNKNOWN = {
  title: () => "Not found",
  draw: () => empty("search", "The console has no such view", "Choose one in the bar above."),
};

/** The server puts the name of the service before the title. */
const TITLE_PREFIX = document.title.replace(/Console$/, "");

const main = document.getElementById("view");
let shown;

function draw() {
  const place = route();
  const view = VIEWS.get(place.view) ?? UNKNOWN;
  if (shown?.view !== view || shown.name !== place.name) enter(view, place);
  patch(main, view.draw(place));
  view.drawn?.(place);
  const sources = sourcesInUse();
  const failure = view.failure?.() ?? sources.find(({ error }) => error?.status === 0)?.error.message;
  patch(document.getElementById("views"), navigation(place.view));
  patch(document.getElementById("tools"), tools(failure));
  patch(document.getElementById("banner"), banner(sources, failure));
}

function enter(view, place) {
  shown?.view.left?.();
  main.replaceChildren();
  main.dataset.view = place.view;
  document.title = TITLE_PREFIX + view.title(place);
  if (shown) main.focus({ preventScroll: true });
  scrollTo(0, 0);
  shown = { view, name: place.name };
}

function focusSearch(event) {
  const field = main.querySelector("input[type=search]");
  if (event.key !== "/" || !field || event.target.matches("input, select")) return;
  event.preventDefault();
  field.focus();
}

takeToken();
leaveOldPath();
addEventListener("hashchange", takeToken);
addEventListener("hashchange", redraw);
// Charts are canvases, which do not follow the style sheets by themselves.
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw);
addEventListener("keydown", focusSearch);
document.getElementById("skip").onclick = () => main.focus();
start(draw);
