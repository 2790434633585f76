// The history of a deployment as a small chart: its load in front of the capacity of its replicas.

const WIDTH = 160;
const HEIGHT = 28;
const SVG = "http://www.w3.org/2000/svg";

/**
 * An empty one, to be drawn later.
 *
 * @returns {SVGSVGElement}
 */
export function sparkline() {
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("viewBox", `0 0 ${WIDTH} ${HEIGHT}`);
  svg.setAttribute("preserveAspectRatio", "none");
  svg.setAttribute("aria-hidden", "true");
  for (const name of ["capacity", "over", "load"]) {
    const path = document.createElementNS(SVG, "path");
    path.setAttribute("class", name);
    svg.append(path);
  }
  return svg;
}

/**
 * Draws load and capacity on one scale.
 *
 * @param {SVGSVGElement} svg
 * @param {import("./types.js").Line} line
 */
export function draw(svg, line) {
  const most = Math.max(1, ...line.load.map((value) => value ?? 0), ...line.capacity.map((value) => value ?? 0));
  const scale = (HEIGHT - 2) / most;
  svg.children[0].setAttribute("d", area(line.capacity, line.capacity.map(() => 0), scale));
  svg.children[1].setAttribute("d", area(line.load, line.capacity, scale));
  svg.children[2].setAttribute("d", polyline(line.load, scale));
}

/** @param {number} step @param {number} steps */
function x(step, steps) {
  return ((step * WIDTH) / steps).toFixed(1);
}

/**
 * The path of the area between the values and others below them.
 *
 * @param {(number | null)[]} values
 * @param {(number | null)[]} floor
 * @param {number} scale
 */
function area(values, floor, scale) {
  return values
    .map((value, i) => {
      const low = floor[i] ?? Infinity;
      return value && value > low
        ? `M${x(i, values.length)} ${y(low, scale)}V${y(value, scale)}H${x(i + 1, values.length)}V${y(low, scale)}Z`
        : "";
    })
    .join("");
}

/** @param {number} value @param {number} scale */
function y(value, scale) {
  return (HEIGHT - value * scale).toFixed(1);
}

/** @param {(number | null)[]} values @param {number} scale */
function polyline(values, scale) {
  let path = "";
  let isDown = false;
  values.forEach((value, i) => {
    if (value === null) {
      isDown = false;
    } else {
      path += (isDown ? "L" : "M") + x(i + 0.5, values.length) + " " + (HEIGHT - 1 - value * scale).toFixed(1);
      isDown = true;
    }
  });
  return path;
}
