"use strict";

// Draws the nodes of Swell and of the fleets that it is compared with.
(() => {
  const { grouped, css, colour, axis, draw, clear, overTime, line, spelled, fromZero } = parts;
  const data = JSON.parse(document.getElementById("data").textContent);

  const steps = data.work.length;
  const starts = Array.from({ length: steps + 1 }, (_, i) => (i * data.seconds) / steps);
  const inSteps = (column) => column.concat(column[steps - 1]);
  const nodes = spelled((n) => grouped(n, 1));

  function drawNodes() {
    clear();
    draw(
      "nodes",
      340,
      overTime({
        scales: { y: { range: fromZero } },
        series: [
          line("work", css("--line"), nodes, { fill: css("--shade"), width: 1 }),
          ...data.fleets.map((fleet, i) => line(fleet.name, colour(i), nodes)),
        ],
        axes: [axis({ label: "nodes" })],
      }),
      [starts, inSteps(data.work), ...data.fleets.map((fleet) => inSteps(fleet.nodes))],
    );
  }

  drawNodes();
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", drawNodes);
})();
