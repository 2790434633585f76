// Checks the Helm chart and the files for kubectl: that these files are what the chart renders, that both pass the published schemas,
// and that selectors, ports and volumes refer to existing objects. With --write it renders the files first. Needs helm and kubectl,
// but no cluster.
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { execFileSync, spawnSync } from "node:child_process";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseAllDocuments } from "yaml";

const here = dirname(fileURLToPath(import.meta.url));
const FOLDERS = ["", "prometheus", "keda", "cert-manager"];
/** Packages with the types of custom resources, by API group. */
const PACKAGES = {
  "monitoring.coreos.com": "@kubernetes-models/prometheus-operator",
  "keda.sh": "@kubernetes-models/keda",
  "cert-manager.io": "@kubernetes-models/cert-manager",
};

const CHART = join(here, "../../helm/swell");
const FOR_KUBECTL = join(here, "kubectl-values.yaml");
const EVERY_VALUE = join(here, "all-values.yaml");
const EXAMPLES = [join(here, "node-values.yaml"), join(here, "shop-values.yaml"), join(here, "../../../examples/spring-kubernetes/values.yaml")];
const STEPS = join(here, "../../../examples/beside-an-hpa/kubernetes");
/** Values that the chart must refuse, each with a part of its message. */
const REFUSED = {
  "image=": "image must name",
  "longestJobSecond=5": "longestJobSecond",
  "longestJobSeconds=5m": "longestJobSeconds",
  "longestJobSeconds=3601": "at least 3751",
  "pools.general.minNodes=11": "must not be above maxNodes",
  "pools.gpu.cpu=1": "memoryMiB",
  "service.applicationPort=8000": "applicationPort",
  "pools.general.cpu=0m": "cpu",
  "pools.general.memoryMiB=256": "at least 320 MiB",
  "pools.general.resources.limits.memory=1Gi": "contradicts the pool's 2048Mi",
  "pools.general.resources.limits.cpu=1500m": "contradicts the pool's 2",
  "pools.general.offers.memory=5": "memory",
  "javaOptions=-Xmx1g": "the heap of controllers must be at most 342 MiB",
  "pools.general.javaOptions=-XX:MaxRAMPercentage=95.0": "at most 1878 MiB",
  "javaOptions=-XX:+UseZGC,controllers.javaOptions=-XX:+UseG1GC": "one garbage collector",
  "env[0].name=SWELL_POOL,env[0].value=other": "must not change SWELL_POOL",
  "podLabels.app\\.kubernetes\\.io/name=shop": "must not change app.kubernetes.io/name",
  "pools.general.control=true": "needs existingDeployment",
  "pools.general.existingDeployment=shop": "config must declare the server",
  "pools.general.existingDeployment=shop,fullnameOverride=shop": "such as shop-swell",
  "pools.general.existingDeployment=shop,config=server": "existingTlsSecret must name",
  "tls=false": "swell.cluster.private-network",
  "volumes[0].name=tmp": "must not be named",
};
const problems = [];

function helm(...words) {
  return execFileSync("helm", words, { encoding: "utf8" });
}

function parse(yaml) {
  return parseAllDocuments(yaml, { version: "1.1" })
    .map((document) => document.toJS())
    .filter(Boolean);
}

function kustomize(folder) {
  return parse(execFileSync("kubectl", ["kustomize", folder], { encoding: "utf8" }));
}

/** kustomize makes the ConfigMap, under a name that changes with its content, so the pods need no checksum of it. */
function checkFilesForKubectl() {
  const render = (template) => helm("template", "swell", CHART, "--namespace", "swell", "--values", FOR_KUBECTL, "--show-only", `templates/${template}`);
  const files = { "platform.conf": parse(render("config.yaml"))[0].data["platform.conf"] };
  for (const name of ["access.yaml", "admission.yaml", "controllers.yaml", "network.yaml", "nodes.yaml"]) {
    files[name] = render(name).replace(/^(# Source:| *checksum\/config:).*\n/gm, "").replace(/^---\n/, "");
  }
  for (const [name, rendered] of Object.entries(files)) {
    const file = join(here, "..", name);
    const text = `# Rendered from deploy/helm/swell by \`npm run render\` in check/.\n${rendered.trimEnd()}\n`;
    if (process.argv.includes("--write")) {
      writeFileSync(file, text);
    } else if (readFileSync(file, "utf8") !== text) {
      problems.push(`${name} is not what the chart renders: change the chart, and run npm run render`);
    }
  }
}

function checkRefusals() {
  for (const [value, message] of Object.entries(REFUSED)) {
    const { status, stderr } = spawnSync("helm", ["template", CHART, "--values", FOR_KUBECTL, "--set", value], { encoding: "utf8" });
    if (status === 0 || !stderr.includes(message)) {
      problems.push(`the chart does not refuse ${value} with "${message}": ${stderr}`);
    }
  }
}

function install(release, values, chart = CHART, ...flags) {
  return parse(execFileSync("helm", ["template", release, chart, "--values", "-", ...flags], { encoding: "utf8", input: JSON.stringify(values) }));
}

function checkMerging() {
  const objects = install("shop", {
    image: "shop:1",
    env: [{ name: "JAVA_TOOL_OPTIONS", value: "-Da=b" }, { name: "MODE", value: "all" }],
    pools: {
      general: { cpu: "500m", env: [{ name: "MODE", value: "own" }], resources: { limits: { cpu: 1, memory: "2Gi" } } },
      large: { cpu: 4, memoryMiB: 8192, maxNodes: 1, javaOptions: "-Xmx1G -XX:+UseZGC" },
    },
  });
  const named = (name) => objects.find((it) => nameOf(it) === name);
  const variable = (workload, name) => containerOf(named(workload)).env.filter((it) => it.name === name).map((it) => it.value).join();
  assert.equal(variable("Deployment shop-node", "MODE"), "own");
  assert.equal(variable("Deployment shop-node", "POD_CPU"), "0.5");
  assert.match(variable("Deployment shop-node", "JAVA_TOOL_OPTIONS"), /Count=1 \S+=70 -XX:\+UseG1GC .*-Da=b$/);
  assert.match(variable("StatefulSet shop-controller", "JAVA_TOOL_OPTIONS"), /=60 -XX:\+UseSerialGC .*-Da=b$/);
  assert.doesNotMatch(variable("Deployment shop-node-large", "JAVA_TOOL_OPTIONS"), /G1/);
  assert.match(named("ConfigMap shop").data["platform.conf"], /cpu = 4, memory = 787MiB/);
  assert.deepEqual(named("ConfigMap shop").data["platform.conf"].match(/node-pools\.\w+|swell-server = null/g), ["node-pools.general", "node-pools.large", "swell-server = null"]);
  assert.equal(named("StatefulSet shop-controller").spec.template.spec.topologySpreadConstraints[0].topologyKey, "topology.kubernetes.io/zone");
}

/** The pods get certificates that Akka accepts, and the controllers only the rights that they need. */
function checkSafeDefaults() {
  const kinds = (objects) => objects.map((it) => it.kind);
  const objects = install("shop", { image: "shop:1" });
  const secret = objects.find((it) => nameOf(it) === "Secret shop-tls");
  const [authority, certificate, key] = ["ca.crt", "tls.crt", "tls.key"].map((name) => Buffer.from(secret.data[name], "base64"));
  const node = new X509Certificate(certificate);
  assert.ok(node.verify(new X509Certificate(authority).publicKey) && node.checkPrivateKey(createPrivateKey(key)));
  assert.ok(secret.immutable);
  assert.match(objects.find((it) => it.kind === "ConfigMap").data["platform.conf"], /^include "swell-tls.conf"/m);
  assert.ok(kinds(objects).includes("ValidatingAdmissionPolicy"));
  assert.ok(!kinds(install("shop", { image: "shop:1" }, CHART, "--kube-version", "1.29.0")).includes("ValidatingAdmissionPolicy"));

  const forArgoCd = { image: "shop:1", existingSecret: "own" };
  assert.deepEqual(install("shop", forArgoCd), install("shop", forArgoCd));
  checkReferences(install("shop", { image: "shop:1", tls: false, config: "swell.cluster.private-network = true" }));
}

/** Each source that may reach a port may use the tunnel, and Istio guards the cluster's ports behind it. */
function checkAmbientMesh() {
  const objects = install("shop", { image: "shop:1", networkPolicy: { ambientMesh: true } });
  const withoutTunnel = objects.flatMap((it) => it.spec?.ingress ?? []).filter((rule) => !rule.ports.some(({ port }) => port === 15008));
  assert.deepEqual(withoutTunnel.map((rule) => rule.from[0].ipBlock.cidr), ["169.254.7.127/32"]);
  const { spec } = objects.find((it) => it.kind === "AuthorizationPolicy");
  assert.deepEqual(spec.selector.matchLabels, { "app.kubernetes.io/name": "shop" });
  assert.deepEqual([spec.action, ...spec.rules[0].to[0].operation.ports], ["DENY", "25520", "8558"]);
}

/** Releases with awkward names, and a parent that has the chart twice, all fit into one namespace. */
function checkNames() {
  const parent = join(here, "target", "parent");
  rmSync(parent, { recursive: true, force: true });
  cpSync(CHART, join(parent, "charts", "swell"), { recursive: true });
  const dependencies = ["images", "reports"].map((alias) => ({ name: "swell", version: "*", alias, condition: `${alias}.enabled` }));
  writeFileSync(join(parent, "Chart.yaml"), JSON.stringify({ apiVersion: "v2", name: "shop", version: "1.0.0", dependencies }));
  const values = { image: "shop:1", enabled: true, networkPolicy: { enabled: false } };
  const releases = ["shop", "1.4", "a".repeat(52), "a".repeat(53)].map((release) => install(release, values));
  releases.forEach(checkReferences);
  const objects = [...releases.flat(), ...install("shop", { images: values, reports: values }, parent)];
  assert.equal(new Set(objects.map(nameOf)).size, 6 * releases[0].length);
  // Objects outside namespaces have the namespace in their name.
  objects.forEach(({ kind, metadata }) => assert.match(metadata.name, kind.includes("Admission") ? /^[a-z][a-z0-9-]*\.[a-z0-9-]+$/ : /^[a-z][a-z0-9-]{0,51}$/));
}

/** Checks the chart beside the example's own Deployment, and returns the objects of all its steps. */
function checkAttachment() {
  const [values] = parse(readFileSync(join(STEPS, "control/values.yaml"), "utf8"));
  const verbs = (objects) => [...new Set(objects.flatMap((it) => it.rules ?? []).flatMap((rule) => rule.verbs))].sort();
  const platform = (objects) => objects.find((it) => it.kind === "ConfigMap").data["platform.conf"];
  const advising = install("shop-swell", values);
  assert.deepEqual(verbs(advising), ["get", "list"]);
  assert.match(platform(advising), /recommend-only = true/);

  values.pools.general.control = true;
  const chart = install("shop-swell", values);
  assert.deepEqual(verbs(chart), ["get", "list", "patch", "update"]);
  assert.doesNotMatch(platform(chart), /recommend-only/);
  assert.match(platform(chart), /label-selector = "swell.io\/cluster=shop"[^]*kubernetes.deployment = "shop"/);

  const all = [...chart, ...kustomize(join(STEPS, "control"))];
  const members = all.filter((it) => it.spec?.template).map((it) => `${nameOf(it)} in ${it.spec.template.metadata.labels["swell.io/cluster"]}`);
  assert.deepEqual(members, ["StatefulSet shop-swell-controller in shop", "Deployment shop in shop"]);
  assert.equal(new Set(all.map(nameOf)).size, all.length);
  const certificates = all.filter((it) => it.spec?.template).flatMap((it) => it.spec.template.spec.volumes.filter(({ name }) => name.endsWith("tls")));
  assert.deepEqual(certificates.map(({ secret }) => secret.secretName), ["shop-tls", "shop-tls"]);
  const monitors = ["feed", "control"].flatMap((step) => parse(readFileSync(join(STEPS, step, "monitor.yaml"), "utf8")));
  const controller = chart.find((it) => it.kind === "StatefulSet").spec.template.metadata.labels;
  assert.deepEqual({ ...controller, ...monitors[1].spec.selector.matchLabels }, controller);
  const { name, key } = monitors[1].spec.podMetricsEndpoints[0].authorization.credentials;
  assert.ok(chart.find((it) => it.metadata.name === name).data[key]);
  return [...all, ...monitors, ...checkFollowers(), ...kustomize(join(STEPS, "off"))];
}

/** The HPA and KEDA's must behave alike. Returns the objects of both without their tolerances, which are newer than the schemas. */
function checkFollowers() {
  const objects = ["feed", "keda"].flatMap((step) => kustomize(join(STEPS, step)));
  const hpa = objects.find((it) => it.kind === "HorizontalPodAutoscaler").spec.behavior;
  const keda = objects.find((it) => it.kind === "ScaledObject").spec.advanced.horizontalPodAutoscalerConfig.behavior;
  assert.deepEqual(keda, hpa);
  [hpa, keda].flatMap(Object.values).forEach((rules) => delete rules.tolerance);
  return objects;
}

/** The compiler finds keys that do not exist; running the same file finds values that break a rule. */
async function checkSchemas(objects) {
  const lines = ["const broken = [];"];
  objects.forEach((object, i) => {
    const { apiVersion, kind, ...content } = object;
    const group = apiVersion.split("/")[0];
    lines.unshift(`import { ${kind} as Kind${i} } from "${PACKAGES[group] ?? "kubernetes-models"}/${apiVersion}";`);
    lines.push(
      `try { new Kind${i}(${JSON.stringify(content, null, 2)}).validate(); }`,
      `catch (e) { broken.push(${JSON.stringify(nameOf(object))} + ": " + e); }`,
    );
  });
  lines.push("export default broken;");
  mkdirSync(join(here, "target"), { recursive: true });
  const file = join(here, "target", "rendered.js");
  writeFileSync(file, lines.join("\n"));
  const options = "--ignoreConfig --allowJs --checkJs --noEmit --strict --skipLibCheck --module nodenext".split(" ");
  const tsc = spawnSync(process.execPath, [join(here, "node_modules", "typescript", "bin", "tsc"), ...options, file], {
    cwd: here,
    encoding: "utf8",
  });
  if (tsc.status !== 0) {
    problems.push(tsc.stdout + tsc.stderr);
  }
  problems.push(...(await import(file)).default);
}

function checkReferences(objects) {
  const workloads = objects.filter((object) => object.spec?.template);
  const selected = (labels) =>
    workloads.filter((workload) => {
      const own = workload.spec.template.metadata.labels;
      return Object.entries(labels).every(([key, value]) => own[key] === value);
    });
  const require = (condition, object, what) => condition || problems.push(`${nameOf(object)}: ${what}`);

  for (const object of objects) {
    const { spec = {} } = object;
    const selectors = [spec.podSelector, spec.selector, ...(spec.ingress ?? []).flatMap((rule) => (rule.from ?? []).map((peer) => peer.podSelector))];
    for (const selector of selectors.filter(Boolean)) {
      require(selected(selector.matchLabels ?? selector).length > 0, object, `selects no pods: ${JSON.stringify(selector)}`);
    }
    const own = spec.podSelector ?? spec.selector;
    const targets = own ? selected(own.matchLabels ?? own) : workloads;
    for (const port of portsIn(spec)) {
      const missing = targets.filter((workload) => !containerOf(workload).ports.some(({ name }) => name === port));
      require(missing.length === 0, object, `port ${port} is missing in ${missing.map(nameOf)}`);
    }
    if (object.kind === "ScaledObject") {
      require(workloads.some((it) => it.kind === "Deployment" && it.metadata.name === spec.scaleTargetRef.name), object, "scales nothing");
    }
  }
  for (const workload of workloads) {
    const { volumes } = workload.spec.template.spec;
    const names = [...volumes, ...(workload.spec.volumeClaimTemplates ?? []).map(({ metadata }) => metadata)].map(({ name }) => name);
    const mounts = [...new Set(containerOf(workload).volumeMounts.map(({ name }) => name))];
    require(mounts.sort().join() === names.sort().join(), workload, `mounts ${mounts}, has ${names}`);
    const { configMap } = volumes.find(({ name }) => name === "config");
    require(objects.some((it) => it.kind === "ConfigMap" && it.metadata.name === configMap.name), workload, "has no configuration");
  }

  // All pods must find each other, or some could form a cluster of their own.
  const config = objects.find((object) => object.kind === "ConfigMap");
  const [, label, value] = config.data["platform.conf"].match(/label-selector = "([^=,]+)=([^=,]+)"/);
  const found = selected({ [label]: value });
  require(found.length === workloads.length, config, `discovery finds only ${found.map(nameOf)}`);

  // Swell sizes each Deployment, and no tool may undo that.
  const scalable = objects.flatMap((it) => it.rules ?? []).find((rule) => rule.resources.includes("deployments/scale")).resourceNames;
  for (const deployment of workloads.filter((it) => it.kind === "Deployment")) {
    const { name } = deployment.metadata;
    require(deployment.spec.replicas === undefined, deployment, "sets replicas");
    require(scalable.includes(name), deployment, "may not be scaled by the controllers");
    require(config.data["platform.conf"].includes(`kubernetes.deployment = "${name}"`), deployment, "is no pool");
  }
}

/** All references to named ports. */
function portsIn(spec) {
  const probes = spec.template ? ["startupProbe", "livenessProbe", "readinessProbe"].map((probe) => containerOf({ spec })[probe].httpGet.port) : [];
  return [
    ...probes,
    ...(spec.ports ?? []).map((port) => port.targetPort),
    ...(spec.ingress ?? []).flatMap((rule) => rule.ports.map(({ port }) => port)),
    ...(spec.podMetricsEndpoints ?? []).map(({ port }) => port),
  ];
}

function containerOf(workload) {
  return workload.spec.template.spec.containers[0];
}

function nameOf(object) {
  return `${object.kind} ${object.metadata.name}`;
}

checkFilesForKubectl();
checkRefusals();
checkMerging();
checkSafeDefaults();
checkAmbientMesh();
checkNames();
const installations = [
  FOLDERS.flatMap((folder) => kustomize(join(here, "..", folder))),
  ...[EVERY_VALUE, ...EXAMPLES].map((values) => {
    helm("lint", "--strict", CHART, "--values", values);
    return parse(helm("template", "shop", CHART, "--values", values));
  }),
];
const objects = [...installations.flat(), ...checkAttachment(), ...kustomize(join(here, "../../../examples/sharded-cluster/kubernetes/swell"))];
await checkSchemas(objects);
if (problems.length === 0) {
  installations.forEach(checkReferences);
}
if (problems.length > 0) {
  console.error(problems.join("\n"));
  process.exit(1);
}
console.log(`${objects.length} Kubernetes objects are valid`);
