// Shows one OpenAPI document in the viewer: all services together, one of them, or with
// ?docUrl=ADDRESS the document of another service; user:password in that address is sent along.
"use strict";

// The page may lie behind a proxy that cuts off the beginning of each path.
const RELATIVE = "?server=relative";
const ALL = "openapi.json" + RELATIVE;

function docUrl() {
  const search = new URLSearchParams(location.search);
  const hash = new URLSearchParams(location.hash.split("?")[1] || "");
  const given = search.get("docUrl") || hash.get("docUrl");
  if (!given) return null;
  const url = new URL(given, location.href);
  return url.protocol === "http:" || url.protocol === "https:" ? url : null;
}

// A browser refuses to fetch an address with a password in it, so that becomes a header, which goes
// to that server only.
function withPassword(url) {
  if (!url.username) return { address: url.href, interceptor: (request) => request };
  const secret = btoa(`${decodeURIComponent(url.username)}:${decodeURIComponent(url.password)}`);
  const origin = url.origin;
  url.username = "";
  url.password = "";
  const interceptor = (request) => {
    if (new URL(request.url, location.href).origin === origin) {
      request.headers.Authorization = `Basic ${secret}`;
    }
    return request;
  };
  return { address: url.href, interceptor };
}

// JSON in lines, with each number as it was sent: JavaScript changes whole numbers beyond 2^53, and
// drops the last zeros of a price.
function indented(json) {
  const tokens = json.match(/"(?:[^"\\]+|\\.)*"|[[\]{},:]|[^\s[\]{},:"]+/g) || [];
  let depth = 0;
  let text = "";
  let before = "";
  for (const token of tokens) {
    const isEnd = token === "}" || token === "]";
    const isBehindStart = before === "{" || before === "[";
    if (isEnd) depth--;
    if (before === "," || (isBehindStart !== isEnd && (isBehindStart || isEnd))) {
      text += "\n" + "  ".repeat(depth);
    }
    text += token === ":" ? ": " : token;
    if (token === "{" || token === "[") depth++;
    before = token;
  }
  return text;
}

function isJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

// Shows JSON responses unparsed, because the viewer would round their numbers.
const exactNumbers = {
  wrapComponents: {
    responseBody: (Original, { React }) => (props) => {
      const { content, contentType, getComponent } = props;
      if (!/json/i.test(contentType) || typeof content !== "string" || !isJson(content)) {
        return React.createElement(Original, props);
      }
      const code = { language: "json", downloadable: true, fileName: "response.json", canCopy: true };
      return React.createElement(
        "div",
        null,
        React.createElement("h5", null, "Response body"),
        React.createElement(getComponent("HighlightCode", true), code, indented(content)),
      );
    },
  },
};

// The parameters entered for the current request, by names such as "cookie.theme".
let entered = {};

const rememberParameters = {
  statePlugins: {
    spec: {
      wrapActions: {
        executeRequest: (original) => (request) => {
          entered = request.parameters || {};
          return original(request);
        },
      },
    },
  },
};

function enteredIn(place) {
  return Object.entries(entered)
    .filter(([key, value]) => key.startsWith(place + ".") && value !== undefined && value !== null && value !== "")
    .map(([key, value]) => [key.slice(place.length + 1), String(value)]);
}

// The viewer leaves out a parameter called Authorization, because OpenAPI wants a security scheme there.
function login() {
  const parameter = enteredIn("header").find(([name]) => name.toLowerCase() === "authorization");
  return (parameter ? parameter[1] : document.getElementById("authorization").value).trim();
}

function withLogin(request) {
  if (!request.loadSpec && login()) request.headers.Authorization = login();
  return request;
}

let lastCookies = new Set();

// Stores cookie parameters as real cookies, because browsers drop a Cookie header set by a script.
// The header is completed for the curl command; the viewer puts only the last parameter there.
function withCookies(request) {
  if (request.loadSpec || new URL(request.url, location.href).origin !== location.origin) return request;
  const cookies = new Set(enteredIn("cookie").map(([name, value]) => `${name}=${encodeURIComponent(value)}`));
  if (request.headers.Cookie) request.headers.Cookie.split("; ").forEach((cookie) => cookies.add(cookie));
  const kept = document.cookie.split("; ");
  for (const cookie of lastCookies) {
    // One that the service has changed since is not ours any more.
    if (kept.includes(cookie)) document.cookie = `${cookie}; path=/; max-age=0`;
  }
  for (const cookie of cookies) document.cookie = `${cookie}; path=/; SameSite=Strict`;
  if (cookies.size > 0) request.headers.Cookie = [...cookies].join("; ");
  lastCookies = cookies;
  return request;
}

// With a discriminator mapping, the viewer omits the discriminator from its examples.
const MAPPING = /("discriminator"\s*:\s*\{[^{}]*?),\s*"mapping"\s*:\s*\{[^{}]*\}/g;

function withoutMapping(response, address) {
  if (response.url === new URL(address, location.href).href && response.text) {
    response.text = response.text.replace(MAPPING, "$1");
  }
  return response;
}

function show(address, interceptor) {
  window.ui = SwaggerUIBundle({
    plugins: [exactNumbers, rememberParameters],
    url: address,
    domNode: document.getElementById("viewer"),
    deepLinking: true,
    displayOperationId: false,
    displayRequestDuration: true,
    tryItOutEnabled: true,
    filter: true,
    defaultModelExpandDepth: 2,
    validatorUrl: null,
    responseInterceptor: (response) => withoutMapping(response, address),
    requestInterceptor: (request) => withCookies(withLogin(interceptor ? interceptor(request) : request)),
  });
}

async function menu() {
  const select = document.getElementById("document");
  const services = await (await fetch("services.json")).json();
  const choices = [["All services", ALL]].concat(
    services.map((service) => [service.name, "openapi/" + service.file + RELATIVE]),
  );
  for (const [name, address] of choices) select.append(new Option(name, address));
  select.hidden = services.length < 2;
  select.onchange = () => show(select.value);
}

// The viewer ignores prefers-color-scheme, and looks for the class dark-mode.
function followColors() {
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const apply = () => document.documentElement.classList.toggle("dark-mode", dark.matches);
  dark.addEventListener("change", apply);
  apply();
}

followColors();
const foreign = docUrl();
if (foreign) {
  document.getElementById("document").hidden = true;
  const { address, interceptor } = withPassword(foreign);
  show(address, interceptor);
} else {
  menu();
  show(ALL);
}
