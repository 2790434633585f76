import assert from "node:assert/strict";
import { test } from "node:test";

import { afterALoss } from "../../main/resources/io/swell/node/page/nodes.js";

/** @param {string[]} roles one for each node; the first node has the controller */
function cluster(...roles) {
  return roles.map((role, i) => ({ address: `node${i + 1}:25520`, controls: i === 0, state: "up", roles: [role] }));
}

test("a cluster of two promises no takeover", () => {
  assert.equal(
    afterALoss(cluster("controller", "controller"), ["node1:25520"]),
    "This cluster of two does not survive the loss of node1:25520: the other node then ends too. Run three nodes with the role controller.",
  );
});

test("nodes end with their only controller", () => {
  assert.match(afterALoss(cluster("controller", "replica", "replica"), ["node1:25520"]), /the other nodes then end too/);
});

test("three controllers get no warning", () => {
  assert.equal(afterALoss(cluster("controller", "controller", "controller"), []), "If that node goes, the oldest of the others takes over.");
});
