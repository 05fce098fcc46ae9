// Moves and scales a drawing in its frame: by dragging, the wheel, two fingers or the keyboard.

const SCALE_MIN = 0.08;
const SCALE_MAX = 2;
const FITTED_MAX = 1.1;
const READABLE_MIN = 0.55;
const PHONE_WIDTH_MAX = 560;
const MARGIN = 32;
const TOOLBAR = 60;
const STEP = 60;

/** A shorter movement of the pointer is a click. */
const DRAG_MIN = 5;

export class PanZoom {
  #frame;
  #size = { width: 1, height: 1 };
  #x = 0;
  #y = 0;
  #scale = 1;
  #pointers = new Map();
  #dragged = 0;

  /** Until the reader moves the drawing, it follows the size of the frame. */
  #isFitted = true;

  /** The first child of `frame` is the drawing. */
  constructor(frame) {
    this.#frame = frame;
    frame.addEventListener("pointerdown", (event) => this.#press(event));
    frame.addEventListener("pointermove", (event) => this.#drag(event));
    for (const end of ["pointerup", "pointercancel", "pointerleave"]) {
      frame.addEventListener(end, (event) => this.#pointers.delete(event.pointerId));
    }
    frame.addEventListener("click", (event) => event.detail && this.#dragged > DRAG_MIN && event.preventDefault());
    frame.addEventListener("dragstart", (event) => event.preventDefault());
    frame.addEventListener("wheel", (event) => this.#wheel(event), { passive: false });
    frame.addEventListener("keydown", (event) => this.#key(event));
    frame.addEventListener("focusin", (event) => this.#reveal(event.target));
    new ResizeObserver(() => this.#isFitted && this.#start()).observe(frame);
  }

  resize(size) {
    this.#size = size;
    if (this.#isFitted) this.#start();
  }

  /** Shows the whole drawing, however small that makes it. */
  fit() {
    this.#centre(Math.max(SCALE_MIN, fittingScale(this.#size, this.#frame)));
  }

  /** On a phone, a drawing that would be too small to read begins with its top. */
  #start() {
    this.fit();
    if (this.#scale < READABLE_MIN && this.#frame.clientWidth <= PHONE_WIDTH_MAX) {
      this.#centre(READABLE_MIN);
      this.#move(0, Math.max(0, TOOLBAR - this.#y));
    }
    this.#isFitted = true;
  }

  #centre(scale) {
    this.#scale = scale;
    this.#x = (this.#frame.clientWidth - this.#size.width * scale) / 2;
    this.#y = (this.#frame.clientHeight - this.#size.height * scale) / 2;
    this.#move(0, 0);
  }

  /** The given point of the frame stays where it is. */
  zoom(factor, x = this.#frame.clientWidth / 2, y = this.#frame.clientHeight / 2) {
    const scale = Math.min(SCALE_MAX, Math.max(SCALE_MIN, this.#scale * factor));
    const growth = scale / this.#scale - 1;
    this.#scale = scale;
    this.#move((this.#x - x) * growth, (this.#y - y) * growth);
  }

  #move(right, down) {
    this.#x += right;
    this.#y += down;
    this.#isFitted = false;
    this.#frame.firstElementChild.style.transform = `translate(${this.#x}px, ${this.#y}px) scale(${this.#scale})`;
  }

  #press(event) {
    if (event.button !== 0) return;
    this.#pointers.set(event.pointerId, event);
    this.#dragged = 0;
  }

  #drag(event) {
    const before = this.#pointers.get(event.pointerId);
    if (!before) return;
    this.#pointers.set(event.pointerId, event);
    this.#dragged += distance(before, event);
    const other = [...this.#pointers.values()].find((each) => each !== event);
    if (other) this.#zoomAt(other, distance(other, event) / (distance(other, before) || 1));
    else if (this.#dragged > DRAG_MIN) this.#move(event.clientX - before.clientX, event.clientY - before.clientY);
  }

  #wheel(event) {
    event.preventDefault();
    this.#zoomAt(event, Math.exp(-event.deltaY * (event.ctrlKey || event.deltaMode ? 0.01 : 0.0015)));
  }

  #zoomAt({ clientX, clientY }, factor) {
    const { left, top } = this.#frame.getBoundingClientRect();
    this.zoom(factor, clientX - left, clientY - top);
  }

  #key(event) {
    const action = {
      ArrowLeft: () => this.#move(STEP, 0),
      ArrowRight: () => this.#move(-STEP, 0),
      ArrowUp: () => this.#move(0, STEP),
      ArrowDown: () => this.#move(0, -STEP),
      "+": () => this.zoom(1.25),
      "=": () => this.zoom(1.25),
      "-": () => this.zoom(0.8),
      0: () => this.fit(),
    }[event.key];
    if (!action || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    action();
  }

  /** Brings what the keyboard has reached into the frame. */
  #reveal(element) {
    if (element === this.#frame || !element.matches(":focus-visible")) return;
    const frame = this.#frame.getBoundingClientRect();
    const box = element.getBoundingClientRect();
    const right = Math.max(0, frame.left + 8 - box.left) + Math.min(0, frame.right - 8 - box.right);
    const down = Math.max(0, frame.top + 8 - box.top) + Math.min(0, frame.bottom - 8 - box.bottom);
    if (right || down) this.#move(right, down);
  }
}

/** The scale at which a drawing fills a frame. */
export function fittingScale({ width, height }, { clientWidth, clientHeight }) {
  return Math.min(FITTED_MAX, (clientWidth - 2 * MARGIN) / width, (clientHeight - 2 * MARGIN) / height);
}

function distance(one, other) {
  return Math.hypot(one.clientX - other.clientX, one.clientY - other.clientY);
}
