import assert from "node:assert/strict";
import { test } from "node:test";
import { rank } from "../../main/resources/io/swell/node/page/overview.js";

test("deployments with requests come before those that only have replicas", () => {
  const rows = [
    { state: "trouble", rate: 0, ongoing: 0 },
    { state: "steady", rate: 0, ongoing: 1 },
    { state: "steady", rate: 0, ongoing: 0 },
    { state: "idle", rate: 0, ongoing: 0 },
  ];
  const ranks = rows.map(rank);
  ranks.slice(1).forEach((next, i) => assert.ok(ranks[i] < next));
  assert.equal(rank({ state: "steady", rate: 5, ongoing: 0 }), ranks[1]);
});
