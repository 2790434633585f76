import assert from "node:assert/strict";
import { test } from "node:test";
import { rolling, saving } from "../../main/resources/io/swell/node/page/pools.js";

const usage = { seconds: 36_000, peakNodes: 9, pricePerHour: 0.5, deployments: {}, spare: 0, starting: 0, draining: 0, unusable: 0 };

test("the cost of a pool stands beside that of a fixed fleet", () => {
  const bills = { paid: { nodeSeconds: 108_000, price: 15 }, fixedFleet: { nodeSeconds: 180_000, price: 25 } };
  assert.equal(saving({ ...usage, ...bills }), "30.0 node-hours at a price of 15.00 in 10 h, 40 % less than a fixed fleet of 5 nodes.");
});

test("a pool that costs more than the fixed fleet says so", () => {
  const bills = { paid: { nodeSeconds: 108_000, price: 15 }, fixedFleet: { nodeSeconds: 72_000, price: 10 } };
  assert.equal(saving({ ...usage, ...bills }), "30.0 node-hours at a price of 15.00 in 10 h, 50 % more than a fixed fleet of 2 nodes.");
});

test("a pool without nodes and without a price is compared with nothing", () => {
  const none = { nodeSeconds: 0, price: 0 };
  assert.equal(saving({ ...usage, pricePerHour: 0, paid: none, fixedFleet: none }), "0.00 node-hours in 10 h.");
});

test("a roll says how far it is, and what it waits for", () => {
  assert.equal(rolling({ nodes: 3, left: 2, stopped: false, why: "" }), "Rolling: 1 of 3 nodes replaced");
  assert.equal(rolling({ nodes: 1, left: 1, stopped: false, why: "raise max-nodes" }), "Rolling: 0 of 1 node replaced; raise max-nodes");
  assert.equal(rolling({ nodes: 3, left: 3, stopped: true, why: "no node joined" }), "The roll has stopped with 0 of 3 nodes replaced");
});
