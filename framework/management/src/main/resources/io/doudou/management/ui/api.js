// Calls the HTTP API of the node that served the page.

import { search } from "./router.js";
import { tokenHeaders } from "./token.js";

const TIMEOUT_MILLIS = 15000;

/** The relative URL of an endpoint. */
export function endpoint(path, query = {}) {
  return `api/${path}${search(query)}`;
}

/** The JSON of the response. Fails with an error that has a `status`, which is 0 without a response. */
export async function request(url, method = "GET") {
  // The address of the page may have a password in it, which fetch refuses in a URL.
  const address = new URL(url, location.origin + location.pathname);
  const options = { method, headers: tokenHeaders(), signal: AbortSignal.timeout(TIMEOUT_MILLIS) };
  const response = await fetch(address, options).catch(() => null);
  if (!response) throw failure(0, "This node does not respond.");
  const body = await response.json().catch(() => null);
  if (response.ok && body) return body;
  if (response.status === 401) throw failure(401, "The login has ended. Reload the page to log in again.");
  throw failure(response.status, body?.detail ?? body?.message ?? `Unexpected response with status ${response.status}.`);
}

function failure(status, message) {
  return Object.assign(new Error(message), { status });
}
