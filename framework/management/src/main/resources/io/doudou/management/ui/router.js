// The addresses of the views: #/VIEW/NAME?QUERY. They are fragments, so that every URL of the
// console is relative to one folder, whatever a root path or a proxy puts before it.

/** The pages that have a path of their own, and the views that they open. */
const PATHS = { registry: "nodes", config: "settings" };

/** The view, name and query of the current address. */
export function route() {
  const [, view, name, query] = /^#?\/?([^/?]*)\/?([^?]*)\??(.*)$/s.exec(location.hash);
  return { view: view || "map", name: decoded(name), query: Object.fromEntries(new URLSearchParams(query)) };
}

function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The address of a view; empty values of the query are left out. */
export function href(view, name = "", query = {}) {
  return `#/${view}${name && "/" + encodeURIComponent(name.toWellFormed())}${search(query)}`;
}

export function search(query) {
  const text = new URLSearchParams(Object.entries(query).filter(([, value]) => value)).toString();
  return text && `?${text}`;
}

/** The current address with a changed query. */
export function hrefWith(changes) {
  const { view, name, query } = route();
  return href(view, name, { ...query, ...changes });
}

/** Changes the query without a new entry in the browser's history. */
export function replaceQuery(changes) {
  location.replace(hrefWith(changes));
}

/** Turns /registry and /config into the addresses of their views. */
export function leaveOldPath() {
  const page = location.pathname.split("/").pop();
  if (Object.hasOwn(PATHS, page)) history.replaceState(null, "", `./${location.hash || href(PATHS[page])}`);
}

/** A page of the node at this address; empty unless that is http(s), which excludes javascript: URLs. */
export function pageOf(address, page) {
  return /^https?:\/\//.test(address ?? "") ? `${address.replace(/\/+$/, "")}/go-doudou/${page}` : "";
}
