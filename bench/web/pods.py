"""The bench `warm-up` of bench/web/run: JVMs under CPU limits, with requests that arrive at random.

usage: pods.py LOG_FOLDER COMMAND...
A limit is a new control group below that of this process. That needs root, and the cpu controller of cgroup v1.
"""
import asyncio
import collections
import os
import random
import re
import signal
import socket
import subprocess
import sys
from pathlib import Path
from time import monotonic

WORK, *COMMAND = sys.argv[1:]
LATE_SECONDS = 0.5
TIMEOUT_SECONDS = 60
THREADS = {"requests": "http-nio", "compiler": "C[12] Compiler", "Swell": "swell"}
launched = []


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


async def ask(port, path, method="GET", host="127.0.0.1"):
    """The body, or None after any failure."""
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            reader, writer = await asyncio.open_connection(host, port)
            try:
                writer.write(f"{method} {path} HTTP/1.0\r\nHost: {host}:{port}\r\nContent-Length: 0\r\n\r\n".encode())
                head, _, body = (await reader.read()).partition(b"\r\n\r\n")
            finally:
                writer.close()
        return body if head[9:12] == b"200" else None
    except OSError:
        return None


class Pod:
    """A JVM that sees one processor. It may use `start_limit` of that until it is ready, and then `limit`."""

    def __init__(self, command, limit, start_limit=1, host="127.0.0.1", environment=None):
        self.limit, self.is_ready, self.host, self.port = limit, False, host, free_port()
        own = re.search(r"^\d+:(?:\w+,)*cpu(?:,\w+)*:(.*)", Path("/proc/self/cgroup").read_text(), re.M)
        if not own or os.geteuid() != 0:
            sys.exit("CPU limits need root, and the cpu controller of cgroup v1")
        self.group = Path(f"/sys/fs/cgroup/cpu{own[1]}/swell-bench-{self.port}")
        self.group.mkdir()
        (self.group / "cpu.shares").write_text("20480")  # gets its limit on a busy machine too
        self.set_limit(start_limit)
        self.process = subprocess.Popen(
            [command[0], "-XX:ActiveProcessorCount=1", *command[1:], f"--server.address={host}", f"--server.port={self.port}"],
            env=os.environ | (environment or {}), stdout=open(f"{WORK}/{self.port}.log", "w"), stderr=subprocess.STDOUT,
            preexec_fn=lambda: (self.group / "cgroup.procs").write_text("0"))
        self.threads = {}
        self.start = asyncio.create_task(self.get_ready())
        launched.append(self)

    def set_limit(self, cpus):
        (self.group / "cpu.cfs_quota_us").write_text(str(round(100_000 * cpus)))

    async def get_ready(self):
        while await ask(self.port, "/actuator/health/readiness", host=self.host) is None:
            if self.process.poll() is not None:
                sys.exit(f"a pod has exited; see {WORK}/{self.port}.log")
            await asyncio.sleep(0.5)
        self.set_limit(self.limit)
        self.is_ready = True

    def stop(self):
        self.start.cancel()
        self.process.terminate()

    def cpu_seconds(self):
        """By the kind of thread. Threads that have ended keep their last reading."""
        for task in Path(f"/proc/{self.process.pid}/task").iterdir():
            try:
                self.threads[task] = (task / "comm").read_text(), int((task / "schedstat").read_text().split()[0]) / 1e9
            except OSError:
                pass
        used = collections.Counter()
        for name, seconds in self.threads.values():
            used[next((kind for kind, pattern in THREADS.items() if re.match(pattern, name)), "other")] += seconds
        return used


class Member(Pod):
    """A pod that is a cluster of its own."""

    def __init__(self, limit):
        self.cluster, self.management = free_port(), free_port()
        super().__init__(
            [*COMMAND, f"--akka.remote.artery.canonical.port={self.cluster}", f"--akka.cluster.seed-nodes=akka://swell@127.0.0.1:{self.cluster}",
             f"--swell.cluster.state-folder={WORK}/{self.cluster}", f"--swell.replica-host.resources.cpu={limit}",
             "--swell.management.enabled=true", f"--swell.management.port={self.management}",
             "--swell.deployments.shop.autoscaling.max-replicas=5"], limit)


class Callers:
    """Sends requests to the ready pods in turn, without waiting for answers."""

    def __init__(self, pods, rate):
        self.pods, self.rate, self.counts, self.open = pods, rate, collections.Counter(), set()
        self.sending = asyncio.create_task(self.send())

    async def send(self):
        draw, due = random.Random(1), monotonic()
        while True:
            due += draw.expovariate(self.rate)
            await asyncio.sleep(due - monotonic())
            ready = [pod for pod in self.pods if pod.is_ready]
            self.counts["sent"] += 1
            call = asyncio.create_task(self.call(ready[self.counts["sent"] % len(ready)], due))
            self.open.add(call)
            call.add_done_callback(self.open.discard)

    async def call(self, pod, due):
        body = await ask(pod.port, "/catalog", host=pod.host)
        self.counts.update(ended=1, failed=body is None, late=monotonic() - due > LATE_SECONDS)


async def first_pod(limit):
    pod = Member(limit)
    await pod.start
    if await ask(pod.port, "/catalog", "POST") is None:
        sys.exit(f"the catalog was not filled; see {WORK}/{pod.port}.log")
    return pod


async def warm_up():
    pod = await first_pod(limit=1)
    callers, began, since = Callers([pod], rate=40), monotonic(), 0
    print("seconds | answers | late | ms of CPU for a request | CPUs of the compiler | of Swell | of the rest")
    for until in (5, 10, 15, 20, 30, 40, 50, 60, 80, 100, 120, 150, 180, 240):
        cpu, counts = pod.cpu_seconds(), callers.counts.copy()
        await asyncio.sleep(began + until - monotonic())
        cpu, counts = pod.cpu_seconds() - cpu, callers.counts - counts
        print(f"{since} to {until}", counts["ended"] - counts["failed"], counts["late"], f"{1000 * cpu['requests'] / max(1, counts['ended']):.1f}",
              *(f"{cpu[kind] / (until - since):.3f}" for kind in ("compiler", "Swell", "other")), sep=" | ", flush=True)
        since = until


async def play(bench):
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, asyncio.current_task().cancel)
    try:
        await bench()
    finally:
        for pod in launched:
            pod.process.kill()
            pod.process.wait()
            pod.group.rmdir()


if __name__ == "__main__":
    asyncio.run(play(warm_up))
