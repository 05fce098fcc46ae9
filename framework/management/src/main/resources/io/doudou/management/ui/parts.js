// The parts that all views are made of.

import { h } from "./dom.js";
import { icon } from "./icons.js";
import { href, hrefWith, replaceQuery, route } from "./router.js";

const TONES = new Map([
  ["up", "good"], ["alive", "good"],
  ["degraded", "warning"], ["suspect", "warning"],
  ["down", "bad"], ["dead", "bad"], ["failed", "bad"],
]);

const TYPING_PAUSE_MILLIS = 150;

/** The timer of each search field. */
const typing = new Map();

export function heading(title, note, ...actions) {
  return h("div", { class: "heading", key: "heading" },
    h("div", null, h("h1", null, title), note && h("p", null, note)),
    h("div", { class: "actions" }, actions));
}

export function section(title, content, ...actions) {
  return h("section", { class: "card", key: title, "aria-label": title, tabindex: -1 },
    h("header", null, h("h2", null, title), actions), content);
}

/** A row of figures; each is a title, a value and maybe a tone. */
export function tiles(figures) {
  return h("dl", { class: "tiles" }, figures.filter(Boolean).map(([title, value, tone]) =>
    h("div", { key: title }, h("dt", null, title), h("dd", { class: tone }, value))));
}

/** Names with their values; those without a value are left out. */
export function facts(pairs) {
  return h("dl", { class: "facts" }, pairs.filter(([, value]) => value).map(([name, value]) =>
    [h("dt", null, name), h("dd", null, value)]));
}

/** A state as a word with an icon, so that its colour is never the only sign. */
export function status(word, tone = toneOf(word)) {
  return h("span", { class: ["status", tone] }, icon(tone), word);
}

export function toneOf(word) {
  return TONES.get(word) ?? "unknown";
}

export function tag(text, tone) {
  return h("span", { class: ["tag", tone] }, text);
}

export function serviceLink(name) {
  return h("a", { href: href("service", name) }, name);
}

/** With commas between them. */
export function listed(items = []) {
  return items.flatMap((item, at) => (at > 0 ? [", ", item] : [item]));
}

export function iconButton(picture, label, onclick) {
  return h("button", { type: "button", class: "button plain", title: label, "aria-label": label, onclick }, icon(picture));
}

/** Links that choose a value of the address's query; each choice is a value and a title. */
export function choices(label, name, current, all) {
  return h("nav", { class: "choices", "aria-label": label }, all.map(([value, title]) =>
    h("a", { href: hrefWith({ [name]: value }), "aria-current": value === current && "true" }, title)));
}

/** A field that keeps its text in the address's query. */
export function searchField(name, label) {
  return h("label", { class: "search", key: name }, icon("search"), h("input", {
    type: "search", name, placeholder: label, "aria-label": label, autocomplete: "off", spellcheck: "false",
    value: route().query[name] ?? "", "data-bound": true,
    oninput: ({ target }) => afterTyping(target),
  }));
}

/** A search for traces asks every node, so it waits for a pause. */
function afterTyping(field) {
  const { name, value } = field;
  clearTimeout(typing.get(name));
  typing.set(name, setTimeout(() => field.isConnected && replaceQuery({ [name]: value }), TYPING_PAUSE_MILLIS));
}

/** A menu that keeps the chosen service in the address's query. */
export function serviceMenu(names) {
  return menu("service", "Service", "All services", names.toSorted());
}

/** A menu that keeps its value in the address's query; `any` is the title of no value. */
export function menu(name, label, any, values, titleOf = (value) => value) {
  const current = route().query[name] ?? "";
  const onchange = (event) => replaceQuery({ [name]: event.target.value });
  return h("select", { key: name, "aria-label": label, "data-bound": true, onchange },
    [...new Set(["", ...values, current])].map((value) =>
      h("option", { key: value, value, selected: value === current }, value ? titleOf(value) : any)));
}

export function empty(picture, title, ...text) {
  return h("div", { class: "empty", key: "empty" }, icon(picture), h("b", null, title), h("p", null, text));
}

/** The content once its data has arrived; before that, a placeholder or the reason why there is none. */
export function loaded({ data, error }, content) {
  if (error && (!data || error.status === 401 || error.status === 403)) return refusal(error);
  if (!data) return h("div", { class: "loading", key: "loading", "aria-busy": "true" }, "Loading…");
  const isStale = error && error.status !== 0;
  return [isStale && note("warning", `This is the last known state. ${error.message}`), content(data)];
}

function refusal({ status, message }) {
  if (status === 401 || status === 403) return empty("lock", "Not allowed", message);
  return status === 404 ? empty("search", "Not found", message) : empty("warning", "Could not be loaded", message);
}

export function note(tone, text) {
  return h("p", { class: ["note", tone] }, icon(tone), h("span", null, text));
}
