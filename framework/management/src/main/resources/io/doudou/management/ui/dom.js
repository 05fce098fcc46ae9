// Builds elements, and updates the page in place so that focus, selection and scrolling survive.
// Strings always become text nodes or attribute values: nothing here parses markup.

const SVG_TAGS = new Set(["svg", "g", "path", "defs", "marker"]);
const HANDLERS = ["onclick", "oninput", "onchange", "onsubmit", "onkeydown"];

/**
 * An element. Attributes and children that are false, null or undefined are left out. `style` is an
 * object of CSS properties; `key` identifies an element among its siblings across updates.
 */
export function h(tag, attributes, ...children) {
  const element = SVG_TAGS.has(tag)
    ? document.createElementNS("http://www.w3.org/2000/svg", tag)
    : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (isPresent(value)) set(element, name, value);
  }
  element.append(...children.flat(Infinity).filter((child) => isPresent(child) && child !== ""));
  return element;
}

function isPresent(value) {
  return value !== false && value !== null && value !== undefined;
}

function set(element, name, value) {
  if (name === "style") {
    for (const [property, text] of Object.entries(value)) element.style.setProperty(property, text);
  } else if (name === "class") {
    element.setAttribute(name, [value].flat().filter(Boolean).join(" "));
  } else if (HANDLERS.includes(name)) {
    // A handler that returned false would cancel the event.
    element[name] = (event) => void value(event);
  } else {
    element.setAttribute(name === "key" ? "data-key" : name, value === true ? "" : value);
  }
}

/** Makes the children of `parent` equal to the given ones, and keeps the nodes that match. */
export function patch(parent, ...children) {
  patchChildren(parent, h("div", null, children));
}

function patchChildren(parent, model) {
  const unused = Map.groupBy([...parent.childNodes], identity);
  const wanted = [...model.childNodes].map((fresh) => {
    const old = unused.get(identity(fresh))?.shift();
    return old ? patchNode(old, fresh) : fresh;
  });
  for (const nodes of unused.values()) nodes.forEach((node) => node.remove());
  arrange(parent, wanted);
}

function identity(node) {
  return `${node.nodeName} ${node.dataset?.key ?? ""}`;
}

/** Moving a node takes the focus from it, so the others move around the focused one. */
function arrange(parent, wanted) {
  let next = null;
  for (const node of wanted.toReversed()) {
    const stays = node.parentNode === parent && (node.nextSibling === next || hasFocus(node));
    if (!stays) parent.insertBefore(node, next);
    else if (node.nextSibling !== next) pullUp(node, next);
    next = node;
  }
}

function pullUp(node, next) {
  while (node.nextSibling && node.nextSibling !== next) node.before(node.nextSibling);
}

function hasFocus(node) {
  return node.contains(document.activeElement);
}

/** An element with `data-kept` belongs to other code, such as a chart. */
function patchNode(old, fresh) {
  if (old.nodeType === Node.TEXT_NODE) {
    if (old.data !== fresh.data) old.data = fresh.data;
  } else if (!old.hasAttribute("data-kept")) {
    patchAttributes(old, fresh);
    const value = fresh.value;
    patchChildren(old, fresh);
    if (old.matches("[data-bound]:not(:focus)")) old.value = value;
  }
  return old;
}

/** The reader, not the model, opens and closes a `details` element. */
function patchAttributes(old, fresh) {
  for (const name of new Set([...old.getAttributeNames(), ...fresh.getAttributeNames()])) {
    const value = fresh.getAttribute(name);
    if (name === "open" || value === old.getAttribute(name)) continue;
    // The content security policy forbids the attribute, but not the property.
    if (name === "style") old.style.cssText = fresh.style.cssText;
    else if (value === null) old.removeAttribute(name);
    else old.setAttribute(name, value);
  }
  for (const name of HANDLERS) old[name] = fresh[name];
}
