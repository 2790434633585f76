"""Plays one case of the reference simulator: python3 play-refsim.py FOLDER CASE COLD_START_SECONDS POLICY...

Prints as JSON the requests, the conditions, and cost, share of late requests and scale events under each policy.
"""
import json
import sys

sys.path.insert(0, sys.argv[1])
from refsim import Sim, load_case, make

case = load_case(sys.argv[2], over={"cold": float(sys.argv[3])})
outcomes = {}
for policy in sys.argv[4:]:
    result = Sim(case, make(policy)).run()
    outcomes[policy] = {key: result[key] for key in ("cost", "viol", "events")}
conditions = {key: case[key] for key in ("slots", "cold", "slo", "n0")}
print(json.dumps({"arrivals": case["a"], "services": case["s"], "conditions": conditions, "outcomes": outcomes}))
