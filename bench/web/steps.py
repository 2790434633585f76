"""The bench `steps` of bench/web/run: pods with the web starter and the settings of docs/integrate/beside-an-hpa.md, beside a plain one.

Each has half a CPU from its launch on, and gets the same requests as soon as it is ready. Step 3 is step 2 with KEDA's question, so
one pod stands for both. The pods have loopback addresses of their own, and find each other through a stand-in for the API server.
"""
import asyncio
import json
import os
import random
import re
import ssl
import subprocess
import sys
from pathlib import Path
from time import monotonic

from pods import COMMAND, WORK, Callers, Pod, ask, launched, play

LIMIT = 0.5
RATE = 4
LOAD_SECONDS = 120
IDLE_SECONDS = 40
MOST_POINTS_LATER = 5
MANAGEMENT_PORT = 25580
NETWORK = f"127.{random.randrange(1, 255)}.{random.randrange(255)}"
ACCOUNT = Path(WORK, "account")
TLS = Path(WORK, "tls")
clusters = {}  # by the address of each pod that advises


async def list_pods(reader, writer):
    wanted = re.search(r"cluster%3D(\w+)", (await reader.readuntil(b"\r\n\r\n")).decode())[1]
    listed = [host for host, cluster in clusters.items() if cluster == wanted]
    body = json.dumps({"items": [{"status": {"podIP": host, "containerStatuses": [{"state": {"running": {}}}]}} for host in listed]})
    writer.write(f"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
    writer.close()


async def serve_api():
    """Returns its port."""
    ACCOUNT.mkdir()
    for name in ("token", "namespace"):
        (ACCOUNT / name).write_text("shop")
    # As a default, since a key under akka in its settings changes how a node starts.
    (ACCOUNT / "reference.conf").write_text(f"""
        akka.discovery.swell-pods.service-account = "{ACCOUNT}"
        akka.remote.artery.ssl.rotating-keys-engine {{ ca-cert-file = "{TLS}/ca.crt", cert-file = "{TLS}/tls.crt", key-file = "{TLS}/tls.key" }}""")
    subprocess.run([Path(__file__).resolve().parents[2] / "deploy/certificates", TLS], check=True, capture_output=True)
    subprocess.run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=api -addext subjectAltName=IP:127.0.0.1 -keyout key -out ca.crt".split(),
                   cwd=ACCOUNT, check=True, capture_output=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(ACCOUNT / "ca.crt", ACCOUNT / "key")
    return (await asyncio.start_server(list_pods, "127.0.0.1", 0, ssl=tls)).sockets[0].getsockname()[1]


def launch(libraries, api=None):
    """With the API server's port, the pod advises, in a cluster with those that have the same libraries."""
    host = f"{NETWORK}.{len(launched) + 1}"
    environment = {"CLASSPATH": f"{ACCOUNT}:target/classes:{Path(f'target/{libraries}.path').read_text().strip()}"}
    if api:
        clusters[host] = libraries
        environment.update(SWELL_KUBERNETES_PODS=f"swell.io/cluster={libraries}", SWELL_MANAGEMENT_ENABLED="true", SWELL_MANAGEMENT_HOST=host,
                           POD_IP=host, KUBERNETES_SERVICE_HOST="127.0.0.1", KUBERNETES_SERVICE_PORT=str(api))
    return Pod(COMMAND, LIMIT, LIMIT, host, environment)


async def jcmd(pod, command):
    process = await asyncio.create_subprocess_exec(Path(COMMAND[0]).with_name("jcmd"), str(pod.process.pid), command, stdout=subprocess.PIPE)
    return (await process.communicate())[0].decode()


def process_seconds(pod):
    return sum(map(int, Path(f"/proc/{pod.process.pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")


async def first_minutes(pod):
    """Returns the percentage of requests that were late or failed."""
    callers, questions = Callers([pod], RATE), []
    for _ in range(LOAD_SECONDS // 15):
        await asyncio.sleep(15)
        if clusters.get(pod.host) == "web":
            questions.append(asyncio.create_task(ask(MANAGEMENT_PORT, "/deployments/shop/wanted", host=pod.host)))
    callers.sending.cancel()
    await asyncio.gather(*callers.open)
    if questions and not any(await asyncio.gather(*questions)):
        sys.exit(f"a pod never had Swell's number; see {WORK}/{pod.port}.log")
    return 100 * (callers.counts["late"] + callers.counts["failed"]) / callers.counts["ended"]


async def measure(title, pod, filled):
    began = monotonic()
    await pod.start
    ready, until_ready = monotonic() - began, process_seconds(pod)
    await filled
    late = await first_minutes(pod)
    until_warm = process_seconds(pod)
    await jcmd(pod, "GC.run")
    heap = sum(map(int, re.findall(r"total \d+K, used (\d+)K", await jcmd(pod, "GC.heap_info"))))
    await asyncio.sleep(60)  # Swell watches the garbage collector for a minute after a request
    before = pod.cpu_seconds()
    await asyncio.sleep(IDLE_SECONDS)
    idle = pod.cpu_seconds() - before
    await jcmd(pod, "System.trim_native_heap")
    resident = int(re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{pod.process.pid}/status").read_text())[1])
    print(title, f"{ready:.0f}", f"{until_ready:.1f}", f"{until_warm:.1f}", f"{late:.1f}", resident // 1024, heap // 1024,
          f"{1000 * (idle.total() - idle['compiler']) / IDLE_SECONDS:.1f}", sep=" | ", flush=True)
    return late


async def fill(pod):
    await pod.start
    if await ask(pod.port, "/catalog", "POST", pod.host) is None:
        sys.exit(f"the catalog was not filled; see {WORK}/{pod.port}.log")


async def steps():
    """At most three pods work at a time, so that two CPUs are enough. Each round has a plain pod, since the machine's speed changes."""
    api = await serve_api()
    print("pod | ready after s | CPU s until then | until 2 minutes later | % late | resident MiB | live heap MiB | idle CPU ms/s, without the JIT")
    pods = {"without Swell": launch("plain"), "step 1": launch("web"), "steps 2 and 3, controller": launch("web", api)}
    filled = asyncio.create_task(fill(launched[0]))
    plain, *late = await asyncio.gather(*(measure(title, pod, filled) for title, pod in pods.items()))
    pods = {"without Swell, second round": launch("plain"), "steps 2 and 3, other pod": launch("web", api)}
    other_plain, other = await asyncio.gather(*(measure(title, pod, filled) for title, pod in pods.items()))
    if max(max(late) - plain, other - other_plain) > MOST_POINTS_LATER:
        sys.exit(f"a pod was more than {MOST_POINTS_LATER} points later than without Swell")


if __name__ == "__main__":
    asyncio.run(play(steps))
