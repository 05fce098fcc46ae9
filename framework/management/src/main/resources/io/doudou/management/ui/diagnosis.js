// A thread dump or a short profile of one node, taken when the reader asks for it.

import { endpoint, request } from "./api.js";
import { Change } from "./change.js";
import { h } from "./dom.js";
import { count, number, percent } from "./format.js";
import { section, tag } from "./parts.js";
import { table } from "./table.js";

const GROUPS_SHOWN = 40;

const work = new Change();

/** The service whose page shows the last result, the title of that, and a function that draws it. */
let last = {};

export function diagnosisButtons(service, node) {
  const button = (text, take) => h("button", { type: "button", class: "button", onclick: () => start(service, `${text} of ${node}`, () => take(node)) }, text);
  return [button("Threads", threads), " ", button("Profile", profile)];
}

export function diagnosis(service) {
  return last.service === service && h("div", { id: "diagnosis", key: "diagnosis" }, section(last.title, [work.outcome(service), last.draw?.()]));
}

function start(service, title, take) {
  work.run(service, async () => {
    last = { service, title };
    const [summary, draw] = await take();
    last = { service, title, draw };
    return ["good", summary];
  });
}

async function threads(node) {
  const dump = await request(endpoint("threads", { node }));
  const text = dump.groups.map((group) => `${group.count} ${group.state} ${group.names}\n${group.stack}\n`).join("\n");
  const draw = () => table([
    { title: "Threads", type: "number", cell: (group) => number(group.count) },
    { title: "State", type: "tight", cell: ({ state, virtual }) => [state.toLowerCase().replace("_", " "), " ", virtual && tag("virtual", "accent")] },
    { title: "Stack", type: "code", cell: ({ names, stack }) => folded(firstOwnFrame(stack) || names, `${names}\n${stack}`.trim()) },
  ], dump.groups.slice(0, GROUPS_SHOWN), (group) => `${group.state} ${group.virtual} ${group.stack}`);
  return [[`${count(dump.threads, "thread")}; virtual threads that run come first. `, saveButton("threads.txt", text)], draw];
}

async function profile(node) {
  const { seconds, samples, methods, jfr } = await request(endpoint("profile", { node }), "PUT");
  const draw = () => methods.length > 0 && table([
    { title: "Share", type: "number", cell: (method) => percent(method.samples / samples) },
    { title: "Method", type: "code", cell: ({ method, stack }) => folded(method, stack) },
  ], methods, ({ method }) => method);
  const file = jfr && Uint8Array.from(atob(jfr), (character) => character.charCodeAt(0));
  return [[`${count(samples, "sample")} of running Java code in ${seconds} s. `, file && saveButton("profile.jfr", file)], draw];
}

function firstOwnFrame(stack) {
  return stack.split("\n").find((frame) => !/^(java|jdk)\.[\w.]+\//.test(frame));
}

function folded(summary, stack) {
  return h("details", null, h("summary", null, summary), h("pre", { class: "stack", tabindex: 0 }, stack));
}

function saveButton(name, content) {
  const save = () => {
    const link = Object.assign(document.createElement("a"), { download: name, href: URL.createObjectURL(new Blob([content])) });
    link.click();
    URL.revokeObjectURL(link.href);
  };
  return h("button", { type: "button", class: "button", onclick: save }, `Save ${name}`);
}
