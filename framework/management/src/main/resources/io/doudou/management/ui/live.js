// Keeps fresh what the page shows. A view reads URLs while it is drawn; each is polled for as long
// as the view goes on reading it, and each response draws the page again.

import { request } from "./api.js";

const POLL_MILLIS = 2000;
const TICK_MILLIS = 250;

let sources = new Map();
let previous = new Map();
let drawPage = () => {};
let paused = false;

export function start(draw) {
  drawPage = draw;
  setInterval(() => paused || document.hidden || sources.forEach(poll), TICK_MILLIS);
  redraw();
}

export function redraw() {
  previous = sources;
  sources = new Map();
  drawPage();
}

/**
 * The last `data` and `error` of a URL; neither while it loads. `every` is the interval in
 * milliseconds. Polling waits while the selector `heldBy` matches, so that rows do not move away
 * from the pointer.
 */
export function read(url, { every = POLL_MILLIS, heldBy = "" } = {}) {
  const source = sources.get(url) ?? previous.get(url) ?? load({ url, every, heldBy });
  sources.set(url, source);
  return source;
}

/** What the current view has read. */
export function sourcesInUse() {
  return [...sources.values()];
}

/** Reads everything again, after a change. */
export function refresh() {
  sources.forEach(load);
}

export function isPaused() {
  return paused;
}

export function togglePause() {
  paused = !paused;
  redraw();
}

function poll(source) {
  const isHeld = source.heldBy && document.querySelector(source.heldBy);
  if (performance.now() >= source.due && !isHeld) load(source);
}

function load(source) {
  const turn = Symbol();
  const finish = (outcome) => {
    if (source.turn !== turn) return;
    Object.assign(source, outcome, { due: performance.now() + source.every });
    redraw();
  };
  request(source.url).then((data) => finish({ data, error: undefined }), (error) => finish({ error }));
  return Object.assign(source, { turn, due: Infinity });
}
