// The queues of a service, and the dead letters of the chosen one, which can be replayed.

import { endpoint, request } from "./api.js";
import { Change } from "./change.js";
import { h } from "./dom.js";
import { bytes, count, isoTime, number } from "./format.js";
import { icon } from "./icons.js";
import { read } from "./live.js";
import { empty, facts, loaded, note, section, status } from "./parts.js";
import { hrefWith } from "./router.js";
import { table } from "./table.js";

/** Brokers search their queue for each listing. */
const POLL_MILLIS = 10000;

/** The node answers each request for progress within a second, so this is about ten minutes. */
const PROGRESS_REQUESTS_MAX = 600;

const OTHERS_UNKNOWN = "This broker does not list queues without a member; look for them with its own tools.";

const replays = new Change();

let revealed;

export function queues({ queues = [] }, { queue, topic, node, letter }) {
  return queues.length > 0 && [
    section("Queues", [table([
      { title: "Queue", type: "main", cell: (row) => row.queue },
      { title: "Topic", cell: (row) => row.topic },
      { title: "Node", type: "code", cell: (row) => row.node },
      { title: "State", cell: state },
      { title: "Backlog", type: "number", cell: (row) => number(row.backlog) },
      { title: "Dead letters", type: "number", cell: deadLetterLink },
    ], queues, (row) => JSON.stringify([row.queue, row.topic, row.node])),
    queues.some((row) => row.othersUnknown) && note("unknown", OTHERS_UNKNOWN)]),
    queue && deadLetters({ node, queue, topic }, letter),
  ];
}

/** Dead letters open at the end of a long page, so the view and the focus follow them once they are loaded. */
export function revealDeadLetters({ queue, topic, node }) {
  const card = document.querySelector("[aria-label^='Dead letters']");
  const shown = card && !card.querySelector(".loading") && JSON.stringify([queue, topic, node]);
  if (shown && shown !== revealed) {
    card.focus({ preventScroll: true });
    card.scrollIntoView({ block: "nearest" });
  }
  revealed = card && (shown || revealed);
}

function state({ failure, failingSince, error }) {
  const since = failingSince ? ` (since ${isoTime(failingSince)})` : "";
  return failure || error ? [status("failing", "bad"), h("small", null, (failure ?? error) + since)] : status("up");
}

function deadLetterLink({ queue, topic, node, deadLetters }) {
  if (!(deadLetters > 0)) return number(deadLetters);
  return h("a", { class: "button dead-letters", href: hrefWith({ queue, topic, node, letter: "" }) }, `Show ${number(deadLetters)}`);
}

function deadLetters(queue, opened) {
  const source = read(endpoint("dead-letters", queue), { every: POLL_MILLIS });
  const list = ({ deadLetters }) => deadLetters.length === 0
    ? empty("good", "No dead letters", "Messages that fail on every attempt appear here.")
    : table([
      { title: "Id", type: "code", cell: ({ id }) => h("a", { href: hrefWith({ letter: id === opened ? "" : id }) }, id) },
      { title: "Time", type: "tight", cell: ({ time }) => isoTime(time) },
      { title: "Key", type: "code", cell: ({ key }) => key },
      { title: "Reason", cell: ({ id, reason }) => [reason, id === opened && content(queue, id)] },
      { title: "Size", type: "number", cell: (row) => bytes(row.bytes) },
      { title: "Action", type: "number", cell: ({ id }) => replayButton("Replay", queue, { id }) },
    ], deadLetters, ({ id }) => id);
  const order = source.data?.deadLetters.some(({ key }) => key)
    && h("p", null, "A replayed event comes after the later events of its key, and may overwrite them.");
  return section(`Dead letters of ${queue.queue}`, [replays.outcome(JSON.stringify(queue)), order, loaded(source, list)],
    source.data?.deadLetters.length > 1 && h("details", { class: "confirm" },
      h("summary", { class: "button" }, "Replay all…"), replayButton("Deliver all of them again", queue, { all: "true" })));
}

function content(queue, id) {
  return loaded(read(endpoint("dead-letters", { ...queue, id }), { every: Infinity }), ({ deadLetters: [letter] }) =>
    letter && [facts(Object.entries(letter.headers ?? {})), h("pre", null, letter.text ?? `Base64: ${letter.base64}`)]);
}

function replayButton(text, queue, which) {
  const onclick = () => replays.run(JSON.stringify(queue), () => replay(queue, which));
  return h("button", { type: "button", class: "button replay", onclick }, icon("replay"), text);
}

async function replay(queue, which) {
  let progress = await request(endpoint("dead-letters/replay", { ...queue, ...which }), "PUT");
  for (let asked = 0; !progress.done && asked < PROGRESS_REQUESTS_MAX; asked++) {
    progress = await request(endpoint("dead-letters/progress", queue));
  }
  const { done, removed = 0, failed = 0, firstFailure = "", error } = progress;
  const replayed = `${count(removed, "dead letter was", "dead letters were")} replayed`;
  if (error) return ["bad", `${replayed}, then the replay stopped: ${error}`];
  if (failed > 0) return ["warning", `${replayed}; ${number(failed)} failed again: ${firstFailure}`];
  return ["good", done ? `${replayed}.` : `${replayed} so far; the node goes on.`];
}
