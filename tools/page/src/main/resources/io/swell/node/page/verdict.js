// The nodes that a server ran on, beside those that Swell would have run.

import { ChartStack } from "./charts.js";
import { h, keyed, say } from "./dom.js";
import { percent, unbroken } from "./format.js";
import { withGaps } from "./history.js";

/** A step is marked if Swell's number is a guess for this share of it. */
const GUESSED = 0.2;

export function verdict() {
  const title = h("h2");
  const sentence = h("p");
  const notes = h("ul");
  const showNotes = keyed(notes, (note) => ({ element: h("li", {}, unbroken(note)) }));
  const stack = new ChartStack("verdict");
  const nodes = stack.add(
    "Nodes",
    140,
    {
      guessed: { label: "a guess", color: "--ghost", fill: "--ghost-fill", path: "none", rare: true },
      ran: { label: "ran", color: "--good", fill: "--good-fill" },
      swell: { label: "Swell, without its controller", color: "--what-if" },
    },
    { steps: [1, 2, 5, 10, 20, 50, 100, 200, 500], keys: ["ran", "swell", "guessed"] },
  );
  const late = stack.add(
    "Late requests",
    60,
    {
      late: { label: "measured", color: "--queue", fill: "--queue-fill" },
      swell: { label: "Swell, estimated", color: "--what-if" },
    },
    { format: percent },
  );
  const element = h(
    "section",
    { class: "card comparison", "aria-label": "Verdict", hidden: true },
    h("div", { class: "tools inside" }, title, stack.time),
    sentence,
    stack.element,
    notes,
  );

  /** @param {import("./types.js").Server | null} server */
  function show(server) {
    element.hidden = !server?.verdict;
    if (!server?.verdict) {
      return;
    }
    say(title, server.advises ? "Verdict" : "Verdict before Swell took control");
    say(sentence, unbroken(server.verdict.sentence));
    showNotes(server.advises ? server.verdict.notes : []);
    stack.element.hidden = !server.advises;
    const { at, steps } = withGaps(server.verdict.timeline);
    /** @param {(step: import("./types.js").VerdictStep) => number | null} value */
    const series = (value) => {
      const drawn = steps.map((step) => step && value(step));
      return { drawn, now: drawn.at(-1) };
    };
    stack.show(at[0], at[at.length - 1]);
    nodes.set(at, {
      guessed: series((step) => (step.guessed >= GUESSED ? step.swell : null)),
      ran: { ...series((step) => step.ran), now: server.nodes },
      swell: series((step) => step.swell),
    });
    late.set(at, { late: series((step) => step.late), swell: series((step) => step.swellLate) });
  }

  return { element, show, end: () => stack.end() };
}
