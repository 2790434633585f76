// Tries the provider `kubernetes` on the cluster of the script `cluster`, in about half an hour:
//   ./cluster start FOLDER IMAGE trial.conf && ./cluster run FOLDER node trial.js [load|removals|problems|scaler|rollouts|eviction|controllers]...
// Two pods have long jobs all the time. The trial fails if Swell deletes one of them, or a call fails. Calls go through the Service.
import { Buffer } from "node:buffer";
import { execFile, spawn } from "node:child_process";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const run = promisify(execFile);
const folder = process.env.CLUSTER_FOLDER;
if (!folder) {
  throw new Error("start it with: cluster run FOLDER node trial.js");
}
const BUSY = 2;
const began = Date.now();
const proxy = spawn("kubectl", ["proxy", "--port", "8001"], { stdio: "ignore" });
process.on("exit", () => proxy.kill());
await until("the API server", () => pods("controller").catch(() => false));
const service = `http://${(await api("api/v1", "services/swell-http")).spec.clusterIP}`;
const caller = Buffer.from((await api("api/v1", "secrets/swell-tokens")).data.callers, "base64").toString().split(" ")[2];
const calls = { done: 0, failed: 0 };
let busy = [];

function say(text) {
  console.log(`${String(Math.round((Date.now() - began) / 1000)).padStart(4)} s  ${text}`);
}

function kubectl(...words) {
  return run("kubectl", ["-n", "swell", ...words]);
}

async function api(group, resource) {
  return JSON.parse(await (await fetch(`http://127.0.0.1:8001/${group}/namespaces/swell/${resource}`)).text());
}

async function pods(component = "node") {
  const { items } = await api("api/v1", `pods?labelSelector=app.kubernetes.io/component=${component}`);
  return items.filter((pod) => !pod.metadata.deletionTimestamp);
}

async function swell(path, body) {
  const headers = { Authorization: `Bearer ${process.env.SWELL_TOKEN}` };
  const request = body ? { method: "POST", headers, body: JSON.stringify(body) } : { headers };
  const controller = (await pods("controller"))[0].status.podIP;
  return JSON.parse(await (await fetch(`http://${controller}:25580${path}`, request)).text());
}

/** Returns the seconds that it took. */
async function until(what, condition) {
  const from = Date.now();
  while (!(await condition())) {
    if (Date.now() - from > 600_000) {
      throw new Error(`timed out waiting for ${what}`);
    }
    await sleep(500);
  }
  return Math.round((Date.now() - from) / 1000);
}

/** Waits for this many replicas of `sample`, and no pod beyond those that are needed. */
function settled(replicas) {
  return until(`${replicas + BUSY} pods`, async () => {
    const names = (await pods()).map((pod) => pod.metadata.name);
    const lost = busy.find((pod) => !names.includes(pod.metadata.name));
    if (lost) {
      throw new Error(`a wrong pod was deleted: ${lost.metadata.name}`);
    }
    const { spec } = await api("apis/apps/v1", "deployments/swell-node");
    const hasPods = names.length === replicas + BUSY && spec.replicas === names.length;
    return hasPods && (await swell("/deployments/sample")).observed?.running === replicas;
  });
}

async function pool() {
  return (await swell("/deployments")).nodes?.pools[0];
}

function order(replicas) {
  return swell("/deployments/sample/scale", { replicas });
}

/** Repeats a step in several loops. The returned function ends them. */
function repeat(loops, step) {
  let isOn = true;
  const all = Array.from({ length: loops }, async (_, loop) => {
    while (isOn) {
      await step(loop);
    }
  });
  return () => {
    isOn = false;
    return Promise.all(all);
  };
}

async function call(deployment, seconds) {
  const request = { method: "POST", headers: { Authorization: `Bearer ${caller}` }, body: JSON.stringify({ serviceMicros: seconds * 1e6 }) };
  const failure = await fetch(`${service}/${deployment}`, request)
    .then(async (response) => {
      const body = await response.text();
      return response.ok ? "" : body;
    })
    .catch((error) => String(error.cause ?? error));
  calls[failure ? "failed" : "done"]++;
  if (failure) {
    say(`a call failed: ${failure}`);
    await sleep(1000);
  }
}

/** Refuses the kubelet's probes of a busy pod for long enough to make it unready, but not to have it restarted. */
async function flap() {
  const pod = Math.floor(Math.random() * BUSY); // one at a time, so that the Service keeps a pod
  const rule = ["OUTPUT", "-p", "tcp", "-d", busy[pod].status.podIP, "--dport", "25580", "-j", "REJECT"];
  await run("iptables", ["--wait", "--insert", ...rule]);
  await sleep(10_000 + Math.random() * 10_000);
  await run("iptables", ["--wait", "--delete", ...rule]);
  await sleep(11_000);
}

/** Orders one more pod, waits until Swell names why it does not come, and removes the cause. */
async function problem(words, cause, cure) {
  await cause();
  await order(1);
  const named = async () => (await pool())?.troubles.find((trouble) => trouble.includes(words));
  say(`named after ${await until(words, named)} s: ${await named()}`);
  await order(0);
  say(`order withdrawn after ${await settled(0)} s`);
  await cure();
}

/** Lets Kubernetes replace the busy pods too. Returns the seconds until the pool is at rest. */
async function replacingPods(action) {
  const from = Date.now();
  busy = [];
  await action();
  await settled(0);
  busy = await pods();
  return Math.round((Date.now() - from) / 1000);
}

const steps = {
  async load() {
    await swell("/deployments/sample/resume", {});
    const stop = repeat(6, () => call("sample", 1));
    say(`6 callers: 3 more pods after ${await settled(3)} s`);
    await stop();
    say(`no callers: these are gone after ${await settled(0)} s`);
  },

  async removals() {
    const stop = repeat(1, flap);
    for (let round = 1; round <= 10; round++) {
      await order(5);
      const up = await settled(5);
      await order(0);
      const restarts = round % 2 === 0;
      const restart = sleep(8_000 + Math.random() * 8_000).then(() =>
        restarts ? run(join(dirname(fileURLToPath(import.meta.url)), "cluster"), ["restart", folder]) : undefined,
      );
      const down = await settled(0);
      await restart;
      say(`${5 * round} removals, no wrong pod; up ${up} s, down ${down} s${restarts ? ", with a restart of the controller manager" : ""}`);
    }
    await stop();
  },

  async problems() {
    await problem("Unschedulable", () => kubectl("cordon", "machine"), () => kubectl("uncordon", "machine"));
    await problem(
      "exceeded quota",
      () => kubectl("create", "quota", "pods", "--hard", `pods=${1 + BUSY}`).then(() => sleep(2000)),
      () => kubectl("delete", "quota", "pods"),
    );
    // Running pods keep the file that they have read.
    const map = busy[0].spec.volumes.find((volume) => volume.configMap).configMap.name;
    const { data } = JSON.parse((await kubectl("get", "configmap", map, "-o", "json")).stdout);
    const write = (text) => kubectl("patch", "configmap", map, "-p", JSON.stringify({ data: { "application.conf": text } }));
    await problem("crashed", () => write("swell.cluster.size = none"), () => write(data["application.conf"]));
  },

  async scaler() {
    await kubectl("autoscale", "deployment", "swell-node", "--min", `${BUSY}`, "--max", "10");
    await until("Swell to see the scaler", async () => (await pool())?.managedBy);
    await order(1);
    await sleep(15_000);
    if ((await pods()).length !== BUSY) {
      throw new Error("Swell scaled a Deployment that has a HorizontalPodAutoscaler");
    }
    await kubectl("delete", "horizontalpodautoscaler", "swell-node");
    say(`no pod beside a HorizontalPodAutoscaler; one ${await settled(1)} s after its deletion`);
    await order(0);
    await settled(0);
  },

  async rollouts() {
    await order(2);
    await settled(2);
    await order(0);
    const seconds = await replacingPods(async () => {
      await kubectl("rollout", "restart", "deployment", "swell-node");
      await kubectl("rollout", "status", "deployment", "swell-node", "--timeout", "10m");
    });
    say(`a rollout while the load falls: at rest after ${seconds} s`);

    await kubectl("set", "image", "deployment", "swell-node", "swell=127.0.0.1:9/swell:typo");
    await until("the broken pod to be named", async () => (await pool())?.troubles.some((trouble) => trouble.includes("Image")));
    await order(1);
    const grown = await until("a working pod", async () => (await swell("/deployments/sample")).observed?.running === 1);
    await kubectl("rollout", "undo", "deployment", "swell-node");
    await order(0);
    say(`a broken rollout: a working pod after ${grown} s, at rest ${await settled(0)} s after its undo`);
  },

  async eviction() {
    const seconds = await replacingPods(async () => {
      const drain = kubectl("drain", "machine", "--pod-selector", "app.kubernetes.io/component=node", "--delete-emptydir-data");
      await sleep(2000);
      await kubectl("uncordon", "machine");
      await drain;
    });
    say(`all pods evicted: at rest after ${seconds} s`);
  },

  async controllers() {
    await order(1);
    await settled(1);
    const stop = repeat(2, () => call("sample", 0.2));
    for (const signal of ["SIGTERM", "SIGKILL"]) {
      const isKilled = signal === "SIGKILL";
      for (const pod of isKilled ? await pods("controller") : []) {
        const container = pod.status.containerStatuses[0].containerID.split("//")[1];
        await run("ctr", ["-a", join(folder, "containerd.sock"), "-n", "k8s.io", "tasks", "kill", "-s", signal, container]);
      }
      await kubectl("delete", "pods", "--selector", "app.kubernetes.io/component=controller", ...(isKilled ? ["--force"] : []));
      const back = await until("a controller", () => order(1).then((answer) => answer.target === 1, () => false));
      say(`all controller pods deleted with ${signal}: a controller answers after ${back} s`);
    }
    await stop();
    if ((await pods()).some((pod) => pod.status.containerStatuses[0].restartCount > 0)) {
      throw new Error("a pod of the pool was restarted");
    }
    await order(0);
    say(`it removes a pod after ${await settled(0)} s`);
  },
};

await until("the replicas for long jobs", async () => (await swell("/deployments/long")).observed?.running === BUSY);
await order(0);
await settled(0);
busy = await pods();
const stopJobs = repeat(BUSY, () => call("long", 45));
for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(steps)) {
  await steps[name]();
}
await stopJobs();
say(`${calls.done} calls answered, ${calls.failed} failed`);
process.exit(calls.failed === 0 ? 0 : 1);
