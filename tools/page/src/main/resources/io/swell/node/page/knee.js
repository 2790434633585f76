// Answers per second against requests at once. The line rises while more replicas help, and is flat at a bottleneck.

import { fill, h, svg } from "./dom.js";
import { number } from "./format.js";
import { curve } from "./response.js";

const WIDTH = 328;
const HEIGHT = 150;
const LEFT = 40;
const RIGHT = WIDTH - 10;
const TOP = 10;
const BOTTOM = HEIGHT - 22;

export function knee() {
  const plot = h("div");
  const element = h("section", { class: "card knee", hidden: true }, h("h2", {}, "Throughput per second"), plot);

  /** @param {{answers: import("./types.js").Column, atOnce: import("./types.js").Column}} measured */
  function show(measured) {
    const points = curve(measured);
    element.hidden = points.length === 0;
    const now = { atOnce: measured.atOnce.at(-1) ?? 0, answers: measured.answers.at(-1) ?? 0 };
    const mostAtOnce = Math.max(now.atOnce, ...points.map((point) => point.atOnce));
    const mostAnswers = Math.max(now.answers, ...points.map((point) => point.answers));
    if (element.hidden) {
      return;
    }
    /** @param {{atOnce: number}} point */
    const x = (point) => LEFT + (point.atOnce / mostAtOnce) * (RIGHT - LEFT);
    /** @param {{answers: number}} point */
    const y = (point) => BOTTOM - (point.answers / mostAnswers) * (BOTTOM - TOP);
    /** @param {number} left @param {number} top @param {string} anchor @param {string} text */
    const label = (left, top, anchor, text) => svg("text", { x: left, y: top, "text-anchor": anchor }, text);
    fill(
      plot,
      svg(
        "svg",
        { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: "img", "aria-label": "Throughput against concurrency" },
        svg("path", { d: `M${LEFT} ${TOP}V${BOTTOM}H${RIGHT}` }),
        label(LEFT - 6, TOP + 4, "end", number(mostAnswers)),
        label(LEFT - 6, BOTTOM + 4, "end", "0"),
        label((LEFT + RIGHT) / 2, HEIGHT - 5, "middle", "concurrent requests"),
        label(RIGHT + 6, HEIGHT - 5, "end", number(mostAtOnce)),
        svg("polyline", { points: [{ atOnce: 0, answers: 0 }, ...points].map((point) => `${x(point)},${y(point)}`).join(" ") }),
        ...points.map((point) =>
          svg("circle", { cx: x(point), cy: y(point), r: 2.5 }, svg("title", {}, `${number(point.answers)} per second at a concurrency of ${number(point.atOnce)}`)),
        ),
        now.atOnce > 0 && svg("circle", { class: "now", cx: x(now), cy: y(now), r: 4.5 }),
        now.atOnce > 0 && label(Math.min(x(now), RIGHT - 4), y(now) + (y(now) > BOTTOM - 25 ? -9 : 17), "middle", "now"),
      ),
    );
  }

  return { element, show };
}
