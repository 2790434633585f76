// Charts over time that share one time axis, one crosshair and one marked moment.

import uPlot from "./uPlot.js";
import { h, say } from "./dom.js";
import { clock, day, minute, number } from "./format.js";

/** @typedef {import("./types.js").Column} Column */

/**
 * @template {string} Name
 * @typedef {object} Line
 * @property {string} label
 * @property {string} color a custom property of the style sheet
 * @property {"line" | "step" | "none"} [path]
 * @property {string} [fill] a custom property: shaded down to zero
 * @property {Name} [downTo] shaded with `fill` down to this line instead
 * @property {number[]} [dash]
 * @property {boolean} [rare] hidden in the key while it has no values
 */

/**
 * @typedef {object} Series the data of a line
 * @property {Column} drawn
 * @property {Column} [values] for the key, if they differ from the drawn ones
 * @property {number | null} [now] for the key while there is no crosshair
 */

/**
 * @template {string} Name
 * @typedef {object} More
 * @property {(value: number) => string} [format] format of its scale
 * @property {number[]} [steps] possible distances between the lines of its scale
 * @property {Name[]} [keys] the lines, in the order of the key
 */

/**
 * @typedef {object} Mark a dot on a chart
 * @property {number} at
 * @property {number} value
 */

const probe = document.body.appendChild(h("i", { hidden: true }));
/** @type {Map<string, string>} */
const colors = new Map();

/**
 * A color of the style sheet as a canvas understands it, for the present scheme.
 *
 * @param {string} name
 */
function css(name) {
  let color = colors.get(name);
  if (color === undefined) {
    probe.style.color = `var(${name})`;
    color = getComputedStyle(probe).color;
    colors.set(name, color);
  }
  return color;
}

/** Several charts, one below the other. */
export class ChartStack {
  /** @type {Chart<any>[]} */
  charts = [];
  /** @type {number | null} seconds since 1970 */
  marked = null;
  /** @type {[number, number]} */
  range = [0, 1];
  element = h("div", { class: "stack" });
  time = h("span", { class: "time" });

  /** @param {string} name unique on the page */
  constructor(name) {
    this.sync = uPlot.sync(name);
    this.observer = new ResizeObserver(() => this.charts.forEach((chart) => chart.resize()));
    this.observer.observe(this.element);
    this.scheme = matchMedia("(prefers-color-scheme: dark)");
    this.recolor = () => {
      colors.clear();
      this.repaint();
    };
    this.scheme.addEventListener("change", this.recolor);
  }

  /**
   * Adds one below the others.
   *
   * @template {string} Name
   * @param {string} title
   * @param {number} height
   * @param {Record<Name, Line<NoInfer<Name>>>} lines later ones are drawn over earlier ones
   * @param {More<NoInfer<Name>>} [more]
   * @returns {Chart<Name>}
   */
  add(title, height, lines, more = {}) {
    const chart = new Chart(this, title, height, lines, more);
    this.charts.push(chart);
    this.element.append(chart.element);
    return chart;
  }

  /** @param {number} from @param {number} to seconds since 1970 */
  show(from, to) {
    this.range = [from, Math.max(to, from + 10)];
  }

  spansDays() {
    return this.range[1] - this.range[0] > 86_400;
  }

  repaint() {
    this.charts.forEach((chart) => chart.plot?.redraw(false, true));
  }

  /** @param {number | null} at */
  mark(at) {
    this.marked = at;
    this.repaint();
  }

  /** @param {number | null | undefined} index of the moment under the crosshair */
  point(index) {
    const at = index === null || index === undefined ? undefined : this.charts[0]?.columns[0][index];
    say(this.time, typeof at === "number" ? (this.spansDays() ? day : clock)(at) : "now");
    this.charts.forEach((chart) => chart.tell(index));
  }

  end() {
    this.observer.disconnect();
    this.scheme.removeEventListener("change", this.recolor);
    this.charts.forEach((chart) => chart.plot?.destroy());
  }
}

/** @template {string} Name */
class Chart {
  /** @type {uPlot | null} */
  plot = null;
  /** @type {(Column | number[])[]} */
  columns = [[]];
  /** @type {Mark[]} */
  marks = [];
  /** @type {number | null | undefined} */
  pointed = null;
  /** @type {Record<Name, Series> | null} */
  series = null;

  /**
   * @param {ChartStack} stack
   * @param {string} title
   * @param {number} height
   * @param {Record<Name, Line<Name>>} lines
   * @param {More<Name>} more
   */
  constructor(stack, title, height, lines, more) {
    this.stack = stack;
    this.height = height;
    this.more = more;
    this.names = /** @type {Name[]} */ (Object.keys(lines));
    this.lines = this.names.map((name) => {
      const { label, color } = lines[name];
      const value = h("b");
      const key = h("span", { class: "key" }, h("i", { class: "swatch " + color.slice(2) }), label, " ", value);
      return { ...lines[name], name, value, key };
    });
    this.canvas = h("div", { class: "plot", role: "img", "aria-label": title + " over time" });
    this.element = h(
      "figure",
      {},
      h(
        "figcaption",
        {},
        h("strong", {}, title),
        ...(more.keys ?? this.names).map((name) => this.lines[this.names.indexOf(name)].key),
      ),
      this.canvas,
    );
  }

  /**
   * Shows other data.
   *
   * @param {number[]} at
   * @param {Record<Name, Series>} series
   * @param {Mark[]} [marks]
   */
  set(at, series, marks = []) {
    this.columns = [at, ...this.names.map((name) => series[name].drawn)];
    this.series = series;
    this.marks = marks;
    this.lines.forEach((line) => (line.key.hidden = line.rare === true && series[line.name].drawn.every((value) => value === null)));
    if (!this.plot) {
      this.plot = this.draw();
    }
    this.plot.setData(/** @type {any} */ (this.columns), false);
    this.plot.setScale("x", { min: this.stack.range[0], max: this.stack.range[1] });
    this.tell(this.pointed);
  }

  /** @param {number | null | undefined} index */
  tell(index) {
    this.pointed = index;
    const at = index ?? -1;
    this.lines.forEach((line) => {
      const series = this.series?.[line.name];
      const value = at < 0 ? series?.now : (series?.values ?? series?.drawn)?.[at];
      say(line.value, value === null || value === undefined ? "–" : (this.more.format ?? number)(value));
    });
  }

  resize() {
    const width = this.canvas.clientWidth;
    if (this.plot && width > 0 && width !== this.plot.width) {
      this.plot.setSize({ width, height: this.plot.height });
    }
  }

  isLast() {
    return this.stack.charts[this.stack.charts.length - 1] === this;
  }

  /** @returns {uPlot} */
  draw() {
    const grid = { stroke: () => css("--line"), width: 1 };
    const text = { stroke: () => css("--soft"), font: "11px Inter, system-ui, sans-serif", ticks: { show: false } };
    const isLast = this.isLast();
    return new uPlot(
      {
        width: this.canvas.clientWidth || 600,
        height: this.height + (isLast ? 22 : 0),
        padding: [6, 0, isLast ? 0 : 8, 0],
        legend: { show: false },
        cursor: {
          sync: { key: this.stack.sync.key },
          points: { show: false },
          drag: { x: false, y: false },
          y: false,
        },
        scales: {
          x: { time: false, auto: false },
          y: { range: (_plot, _least, most) => [0, Math.max(this.more.steps?.[0] ?? 0, (most || 1) * 1.08)] },
        },
        axes: [
          {
            ...text,
            grid,
            show: true,
            size: isLast ? 22 : 0,
            gap: 4,
            space: 90,
            incrs: [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, ...[1, 2, 3, 6, 12, 24, 48, 96, 168, 336].map((hours) => hours * 3600)],
            values: (plot, splits, _axis, _space, step) =>
              splits.map((at) => (isLast && hasRoom(plot, at) ? (this.stack.spansDays() ? day : step < 60 ? clock : minute)(at) : "")),
          },
          {
            ...text,
            grid,
            side: 1,
            size: 46,
            gap: 6,
            space: this.height < 100 ? 24 : 34, // a low chart still gets one line above zero
            ...(this.more.steps ? { incrs: this.more.steps } : {}),
            values: (_plot, splits) => splits.map((value) => (this.more.format ?? number)(value)),
          },
        ],
        series: [
          {},
          ...this.lines.map((line) => ({
            stroke: line.path === "none" ? undefined : () => css(line.color),
            width: line.path === "none" ? 0 : 1.6,
            dash: line.dash,
            fill: line.fill && !line.downTo ? () => css(/** @type {string} */ (line.fill)) : undefined,
            paths: line.path === "line" ? undefined : uPlot.paths.stepped?.({ align: 1 }),
            points: { show: false },
            spanGaps: false,
          })),
        ],
        bands: this.lines.flatMap((line, i) =>
          line.downTo && line.fill
            ? [{ series: /** @type {[number, number]} */ ([i + 1, this.names.indexOf(line.downTo) + 1]), fill: () => css(/** @type {string} */ (line.fill)) }]
            : [],
        ),
        hooks: {
          draw: [(plot) => this.drawMarks(plot)],
          setCursor: [(plot) => this.stack.charts[0] === this && this.stack.point(plot.cursor.idx)],
        },
      },
      /** @type {any} */ (this.columns),
      this.canvas,
    );
  }

  /** @param {uPlot} plot */
  drawMarks(plot) {
    const { ctx, bbox } = plot;
    const ratio = devicePixelRatio;
    ctx.save();
    ctx.beginPath();
    ctx.rect(bbox.left, 0, bbox.width, bbox.top + bbox.height);
    ctx.clip();
    if (this.stack.marked !== null) {
      const x = plot.valToPos(this.stack.marked, "x", true);
      ctx.strokeStyle = css("--text");
      ctx.lineWidth = ratio;
      ctx.setLineDash([4 * ratio, 3 * ratio]);
      ctx.beginPath();
      ctx.moveTo(x, bbox.top);
      ctx.lineTo(x, bbox.top + bbox.height);
      ctx.stroke();
    }
    ctx.setLineDash([]);
    for (const mark of this.marks) {
      const isMarked = mark.at === this.stack.marked;
      ctx.beginPath();
      ctx.arc(plot.valToPos(mark.at, "x", true), plot.valToPos(mark.value, "y", true), (isMarked ? 5 : 3.5) * ratio, 0, 7);
      ctx.fillStyle = css(isMarked ? "--text" : "--card");
      ctx.strokeStyle = css("--text");
      ctx.lineWidth = 1.4 * ratio;
      ctx.fill();
      ctx.stroke();
    }
    ctx.restore();
  }
}

/**
 * Whether the label of a time is not cut off at the left.
 *
 * @param {uPlot} plot
 * @param {number} at
 */
function hasRoom(plot, at) {
  return plot.valToPos(at, "x") > 24;
}
