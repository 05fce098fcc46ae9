// Runs a change that the reader asked for, and keeps its outcome for the view to show.

import { h } from "./dom.js";
import { redraw, refresh } from "./live.js";
import { note } from "./parts.js";

export class Change {
  #subject;
  #outcome;
  #isRunning = false;

  /** `action` returns a tone and a text. A second change is ignored while one runs. */
  async run(subject, action) {
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#subject = subject;
    this.#outcome = ["unknown", "Working…"];
    redraw();
    this.#outcome = await action().catch((failure) => ["bad", failure.message]);
    this.#isRunning = false;
    refresh();
    redraw();
  }

  /** The outcome of the last change, if that was of this subject. */
  outcome(subject) {
    return h("div", { class: "outcome-of-change", role: "status", key: "outcome" },
      subject === this.#subject && note(...this.#outcome));
  }
}
