// Follows this node's view of the registry, which arrives as server-sent events.

import { isPaused, redraw } from "./live.js";

const RETRY_MILLIS = 5000;

let events;
let state = {};

/** The `nodes`, `figures` and `failure` so far. The first call connects. */
export function readRegistry() {
  if (!events) connect();
  return state;
}

export function leaveRegistry() {
  events?.close();
  events = undefined;
  state = {};
}

function connect() {
  const source = new EventSource("registry/events");
  const on = (name, take) => source.addEventListener(name, (event) => update(take(JSON.parse(event.data))));
  on("nodes", (nodes) => ({ ...nodes, received: performance.now(), failure: undefined }));
  on("figures", ({ figures }) => ({ figures, failure: undefined }));
  on("problem", ({ detail }) => ({ failure: `The registry does not respond: ${detail}.` }));
  source.onerror = () => {
    update({ failure: "This node does not respond." });
    if (source.readyState === EventSource.CLOSED) setTimeout(() => events === source && connect(), RETRY_MILLIS);
  };
  events = source;
}

function update(change) {
  state = { ...state, ...change };
  if (!isPaused()) redraw();
}
