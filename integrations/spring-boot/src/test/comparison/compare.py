#!/usr/bin/env python3
"""Runs one Spring application with and without the starter, and compares all that can be seen of it.

Only the differences that docs/integrate/spring-differences.md lists are allowed. Swell must be installed, so that Maven resolves the
class path that a user gets. Logs and facts are kept in target/comparison."""
import argparse, collections, concurrent.futures, contextlib, fnmatch, hashlib, http.client, json, os, re, shutil, socket, subprocess, sys, time
from pathlib import Path

SOURCES = Path(__file__).resolve().parent
ROOT = SOURCES.parents[4]
WORK = ROOT / "target/comparison"
LIGHT = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
BOOT = {"3": "3.5.16", "4": "4.1.0"}

# A setup is a stack, a version of Spring Boot, and optionally what else the application has chosen. After "web-", it has the web starter.
USUAL = ["mvc-3", "mvc-4", "webflux-3", "webflux-4", "mvc-3-gson", "web-mvc-4-jpa", "web-mvc-3-gson"]
FURTHER = ["mvc-3-cbor", "mvc-4-jetty", "mvc-4-jpa", "mvc-4-virtual", "web-mvc-3", "web-webflux-3", "web-webflux-4"]

GENERAL_STARTER = ["io.swell:swell-kubernetes", "io.swell:swell-spring-boot-starter"]
WEB_STARTER = ["io.swell:swell-web-spring-boot-starter"]

FORMATS = ["*/*", "application/json", "application/cbor", "application/xml", "application/x-jackson-smile", "application/yaml",
           "application/x-ndjson", "text/plain", "text/event-stream", "application/cbor, application/json;q=0.5"]


class Setup:
    def __init__(self, name):
        self.name, self.folder = name, WORK / name
        self.stack, self.boot, self.choice = (name.removeprefix("web-").split("-") + [""])[:3]
        self.is_web = name.startswith("web-")
        self.sides = {"without": [], **({"with": WEB_STARTER, "both": GENERAL_STARTER + WEB_STARTER} if self.is_web else {"with": GENERAL_STARTER})}
        self.has_actuator = self.choice != "gson"  # Actuator 3 would bring Jackson
        # The general starter refuses to start without it.
        self.cure = None if self.is_web else {"gson": "spring.http.converters.preferred-json-mapper=gson",
                                              "jpa": "spring.jpa.properties.hibernate.type.json_format_mapper=jackson3"}.get(self.choice)

    def write_pom(self, side, swell_version):
        starter = "org.springframework.boot:spring-boot-starter-"
        starters = {"mvc3": ["web", "websocket"], "mvc4": ["webmvc", "websocket", "restclient"],
                    "webflux3": ["webflux"], "webflux4": ["webflux", "webclient"]}[self.stack + self.boot]
        added, removed = {"jetty": ([starter + "jetty"], [starter + "tomcat"]),
                          "cbor": (["com.fasterxml.jackson.dataformat:jackson-dataformat-cbor"], []),
                          "jpa": ([starter + "data-jpa", "com.h2database:h2"], []),
                          "gson": (["com.google.code.gson:gson"], [starter + "json"])}.get(self.choice, ([], []))
        added.append(starter + "actuator" if self.has_actuator else "io.micrometer:micrometer-core")
        # First, so that their dependencies take precedence over the application's.
        swell = [f"{each}:{swell_version}" for each in self.sides[side]]
        exclusions = "".join(f"<exclusion>{coordinates(each)}</exclusion>" for each in removed)
        dependencies = "".join(f"<dependency>{coordinates(each)}<exclusions>{exclusions}</exclusions></dependency>"
                               for each in swell + [starter + name for name in starters] + added)
        write_pom(self.folder / side, f"{self.name}-{side}",
                  f"<parent>{coordinates(starter + 'parent:' + BOOT[self.boot])}<relativePath/></parent><dependencies>{dependencies}</dependencies>")
        return f"<module>{self.name}/{side}</module>"

    def class_path(self, side):
        return f"{self.folder / 'classes'}:{(self.folder / side / 'class-path').read_text()}"

    def compile(self):
        shop = (SOURCES / "Shop.java").read_text()
        if self.choice == "gson":
            shop = re.sub(r".*Json(Mixin|Ignore).*\n", "", shop)
        (self.folder / "Shop.java").write_text(shop.replace("JsonMixin", "JacksonMixin") if self.boot == "4" else shop)
        subprocess.run(["javac", *["-J" + flag for flag in LIGHT], "-parameters", "-proc:none", "-encoding", "UTF-8",
                        "-cp", self.class_path("without"), "-d", self.folder / "classes",
                        self.folder / "Shop.java", SOURCES / "Facts.java", SOURCES / f"{self.stack.title()}.java",
                        *([SOURCES / "Ledger.java"] if self.choice == "jpa" else [])], check=True)
        shutil.copy(SOURCES / "application.yaml", self.folder / "classes")

    def java(self):
        return ["java", "-Dspring.threads.virtual.enabled=true"] if self.choice == "virtual" else ["java"]


def coordinates(artifact):
    return "".join(f"<{tag}>{part}</{tag}>" for tag, part in zip(("groupId", "artifactId", "version"), artifact.split(":")))


def write_pom(folder, name, content):
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "pom.xml").write_text(f"<project><modelVersion>4.0.0</modelVersion>{coordinates(f'shop:{name}:1')}{content}</project>")


def wait(condition, seconds):
    """Returns the condition's last result."""
    end = time.monotonic() + seconds
    while not (result := condition()) and time.monotonic() < end:
        time.sleep(0.2)
    return result


class Shop(contextlib.AbstractContextManager):
    """One run of the application."""

    def __init__(self, setup, side, name, *arguments):
        self.folder, self.log_file = setup.folder / "run", setup.folder / f"{name}.log"
        self.folder.mkdir(exist_ok=True)
        with self.log_file.open("w") as log:
            self.process = subprocess.Popen([*setup.java(), *LIGHT, "-Xmx256m", f"-Djava.io.tmpdir={setup.folder}", "-cp", setup.class_path(side),
                                             "shop.Shop", *arguments], cwd=self.folder, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def __exit__(self, *failure):
        self.process.kill()
        self.process.wait()

    def log(self):
        return self.log_file.read_text(errors="replace")

    def await_line(self, pattern, seconds=600):
        wait(lambda: self.process.poll() is not None or re.search(pattern, self.log()), seconds)
        return re.search(pattern, self.log())

    def exit_code(self):
        self.await_line("STARTED")
        return self.process.returncode if wait(lambda: self.process.poll() is not None, 60) else "none: it still runs"


Answer = collections.namedtuple("Answer", "status headers body")


def ask(port, path, method="GET", body=None, headers=None):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=45)) as connection:
        try:
            connection.request(method, path, body, {"Host": "localhost", **(headers or {})})
            answer = connection.getresponse()
            return Answer(answer.status, [(name.lower(), value) for name, value in answer.getheaders() if name.lower() != "date"], answer.read())
        except (OSError, http.client.HTTPException) as failure:
            return Answer(type(failure).__name__, [], b"")


def requests():
    for path in ("/customer", "/text", "/async", "/deferred", "/events", "/broken", "/missing", "/moved"):
        yield from ((path, "GET", None, {"Accept": each}) for each in FORMATS)
        yield from ((path, method, None, {}) for method in ("HEAD", "OPTIONS", "DELETE"))
    for kind, body in (("json", b'{"name":"Bo","passwordHash":"x"}'), ("json", b'{"name"'), ("json", b'{"unknown":1}'), ("cbor", b"\xa1dnamebBo"),
                       ("xml", b"<a/>"), ("x-www-form-urlencoded", b"name=Bo"), ("json", [b'{"name":', b'"in chunks"}'])):
        yield "/customer", "POST", body, {"Content-Type": "application/" + kind}
    yield "/customer", "POST", b"{}", {"Content-Type": "application/json", "Expect": "100-continue"}
    for header in ({"Accept-Encoding": "gzip"}, {"If-None-Match": '"1"'}, {"Range": "bytes=1-5"}, {"Origin": "http://other.example"}):
        yield "/text", "GET", None, header
    yield "/invoice", "POST", None, {}
    yield "/actuator", "GET", None, {}


def responses(port):
    for request in requests():
        status, headers, body = ask(port, *request)
        if b"timestamp" in body or (request[1] == "HEAD" and status != 200):  # Spring's error has the time and an id, of varying length
            body = re.sub(rb'("(?:timestamp|requestId)":)"[^"]*"|(timestamp)[^"].*?(?=fstatus)', rb"\1\2", body, flags=re.S)
            headers = [each for each in headers if each[0] != "content-length"]
        # The order of these follows that of reflection, which differs from run to run.
        headers = [(name, sorted(re.split(", ?", value)) if name == "allow" else value) for name, value in headers]
        if request[0] == "/actuator" and status == 200:
            body = json.dumps(json.loads(body), sort_keys=True).encode()
        yield f"response to {request}", (status, body[:200], hashlib.sha256(body).hexdigest()[:16])
        for name in dict(headers):
            yield f"header {name} for {request}", [value for each, value in headers if each == name]


def web_socket(port):
    """The handshake's answer, and the echo of one message."""
    try:
        with socket.create_connection(("127.0.0.1", port), 60) as connection, connection.makefile("rb") as answer:
            connection.sendall(b"GET /socket HTTP/1.1\r\nHost: shop\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                               b"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n")
            head = [line for line in iter(lambda: answer.readline().strip(), b"") if not line.lower().startswith(b"date")]
            connection.sendall(b"\x81\x83\0\0\0\0tea")
            echo = answer.read(5)
            connection.sendall(b"\x88\x82\0\0\0\0\x03\xe8")
            answer.read(4)
            return str((head, echo))
    except OSError as failure:
        return type(failure).__name__


def probes(port, management):
    """The chart asks Swell's endpoint, where a team without Swell asks Actuator."""
    for name, component in json.loads(ask(port, "/actuator/health").body)["components"].items():
        yield f"health component {name}", component
    for state in ("REFUSING_TRAFFIC/CORRECT", "REFUSING_TRAFFIC/BROKEN", "ACCEPTING_TRAFFIC/CORRECT"):
        ask(port, "/state/" + state, "POST")
        for group, path in (("readiness", "/ready"), ("liveness", "/alive")):
            answer = ask(port, "/actuator/health/" + group)
            yield f"probe {group} when {state}", (answer.status, answer.body)
            yield f"chart's probe agrees with {group} when {state}", not management or wait(lambda: ask(management, path).status == answer.status, 10)
        yield f"health when {state}", ask(port, "/actuator/health").status


def serve(setup, side, name, *arguments):
    """The facts of a run as a server."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        management = free.getsockname()[1]
    endpoint = ["--swell.management.enabled=true", f"--swell.management.port={management}"]
    with concurrent.futures.ThreadPoolExecutor(40) as callers, Shop(setup, side, name, *endpoint, *arguments) as shop:
        port = int((shop.await_line(r"STARTED (\d+)\.") or sys.exit(shop.log()))[1])
        if setup.has_actuator and not wait(lambda: ask(port, "/actuator/health").status == 200, 120):
            sys.exit(f"{shop.log()}\n{setup.name} does not become healthy")
        facts = dict(responses(port))
        if name == "with" and not shop.await_line("management listens", 300):
            sys.exit(f"{shop.log()}\n{setup.name} starts no node")
        assert name != "with" or not setup.is_web or ask(management, "/page/uPlot.js").status == 200, "the live page lacks its library"
        facts["WebSockets"] = collections.Counter(web_socket(port) for _ in range(100))
        if setup.has_actuator:
            facts.update(probes(port, management if name == "with" else None))
        if setup.name in ("mvc-4", "webflux-3") and name != "off":
            facts.update(other_runs(setup, side, name))
        facts["concurrent async requests"] = collections.Counter(callers.map(lambda path: ask(port, path).status, ["/async", "/deferred"] * 20))
        if setup.has_actuator:  # a request is counted only after its response
            wait(lambda: b'"ACTIVE_TASKS","value":1.0' in ask(port, "/actuator/metrics/http.server.requests.active").body, 10)
        slow = callers.submit(ask, port, "/slow")
        shop.await_line("SLOW REQUEST RUNS", 30)
        shop.process.terminate()
        facts["request during SIGTERM"] = slow.result().body
        facts["exit code after SIGTERM"] = shop.exit_code()
        facts["files written"] = sorted(os.listdir(shop.folder))
        facts.update(re.findall(r"^FACT (.*?) = (.*)", shop.log(), re.M))
        facts.update((f"errors logged by {logger}", True) for logger in re.findall(r" ERROR \d+ --- .*?(\S+) +: ", shop.log()))
    (setup.folder / f"{name}.txt").write_text("".join(f"{key} = {value}\n" for key, value in sorted(facts.items())))
    return facts


def other_runs(setup, side, name):
    """The same jar in the same folder, while the server runs."""
    for purpose, argument in (("job", "--spring.main.web-application-type=none"), ("copy-whose-runner-fails", "--fail")):
        with Shop(setup, side, f"{name}-{purpose}", argument) as run:
            yield f"other run {purpose}", run.exit_code()


def check_web_starter(setup):
    """What only its merged jar can show."""
    brought = set(setup.class_path("with").split(":")) - set(setup.class_path("without").split(":"))
    assert not [jar for jar in brought if re.search("jackson|netty", Path(jar).name)], brought
    with Shop(setup, "with", "measuring") as run:
        assert run.await_line("STARTED") and "Remoting started" not in run.log(), run.log()
    for side, arguments, error in (("both", [], "cannot be combined"), ("with", ["--swell.deployments.mail.handler=shop.Mail"], "mail is no server")):
        with Shop(setup, side, f"{side}-refused", *arguments) as run:
            assert run.exit_code() == 1 and error in run.log(), run.log()


def require_working(plain, setup):
    """Two runs that fail alike would be equal too."""
    assert plain["concurrent async requests"] == {200: 40} and plain["request during SIGTERM"] == b"done"
    assert all(" 101" in each and "tea" in each for each in plain["WebSockets"])
    assert all(any(key.startswith(kind) for key in plain) for kind in ("bean", "condition", "converters", "request of"))
    assert not setup.has_actuator or any(key.startswith("meter http") for key in plain)
    assert (plain.get("other run job", 0), plain.get("other run copy-whose-runner-fails", 7)) == (0, 7)
    assert setup.choice != "virtual" or "virtual thread: true" in str(plain)
    assert setup.choice != "jetty" or "bean jettyServletWebServerFactory" in plain
    assert setup.choice != "jpa" or "due-after" in str(plain)
    assert setup.choice != "cbor" or "Cbor" in plain["converters of the server"]


# Patterns of the facts that may differ. Each needs a row in docs/integrate/spring-differences.md with the same "when".
DIFFERENCES = {
    "always": [
        "bean swell*", "bean io.swell.*", "condition io.swell.*",
    ],
    "general starter": [
        "*.netty.NettyAutoConfiguration", "*.netty.NettyProperties", "bean nettyAutoConfiguration*", "findable module Optionals",
    ],
    "Swell is on": [
        "meter swell.*", "health component swell*", "*applicationAvailability", "bean httpHandler", "header connection *",
        "header keep-alive *",
    ],
    "general starter, no Jackson 2": [
        "findable module JavaTimeModule", "findable module ParameterNamesModule",
        "bean jacksonGeoModule", "bean pageModule", "bean *.SpringDataJacksonConfiguration",
    ],
    "general starter, only Gson": [
        "*.autoconfigure.jackson.*", "* jacksonObjectMapper*", "bean json*Module*", "bean parameterNamesModule",
        "bean standardJackson*", "converters of *", "request of own Rest*",
    ],
}


def allowed(setup, is_on):
    general = not setup.is_web
    applies = {"always": True, "Swell is on": is_on, "general starter": general,
               "general starter, no Jackson 2": general and (setup.boot == "4" or setup.choice == "gson"),
               "general starter, only Gson": general and setup.choice == "gson"}
    return [pattern for when, patterns in DIFFERENCES.items() if applies[when] for pattern in patterns]


def compare(title, plain, other, patterns):
    differing = sorted(key for key in plain.keys() | other.keys() if plain.get(key) != other.get(key))
    wrong = [key for key in differing if not any(fnmatch.fnmatchcase(key, pattern) for pattern in patterns)]
    for key in wrong:
        print(f"  {key}\n    without: {plain.get(key)}\n    with:    {other.get(key)}")
    print(f"{title}: {len(plain)} facts, {len(differing) - len(wrong)} allowed differences, {len(wrong)} others", flush=True)
    return len(wrong)


def main():
    parser = argparse.ArgumentParser(prog=".ci/comparison", description=__doc__)
    parser.add_argument("setups", nargs="*", default=USUAL, help=f"default: {' '.join(USUAL)}; further: {' '.join(FURTHER)}")
    parser.add_argument("--version", default=re.search("<version>(.*)</version>", (ROOT / "pom.xml").read_text())[1], help="of Swell")
    parser.add_argument("--repository", help="the local Maven repository")
    options = parser.parse_args()
    if unknown := set(options.setups) - {*USUAL, *FURTHER}:
        parser.error(f"unknown setups: {' '.join(unknown)}")
    setups = [Setup(name) for name in options.setups]
    for setup in setups:
        shutil.rmtree(setup.folder, ignore_errors=True)
    modules = "".join(setup.write_pom(side, options.version) for setup in setups for side in setup.sides)
    write_pom(WORK, "all", f"<packaging>pom</packaging><modules>{modules}</modules>")
    subprocess.run(["mvn", "-B", "-q", "-T1", "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath", "-Dmdep.outputFile=class-path",
                    *([f"-Dmaven.repo.local={options.repository}"] if options.repository else [])], cwd=WORK, check=True)
    wrong = 0
    for setup in setups:
        setup.compile()
        plain = serve(setup, "without", "without")
        require_working(plain, setup)
        if setup.cure:
            with Shop(setup, "with", "refused") as run:
                assert run.exit_code() == 1 and setup.cure.split("=")[0] in run.log(), run.log()
            with (setup.folder / "classes" / "application.properties").open("w") as properties:
                print(setup.cure, file=properties)
        with_swell = serve(setup, "with", "with")
        if setup.is_web:
            check_web_starter(setup)
        assert setup.is_web or "findable module Optionals" in with_swell, "programs rely on the starter for Jackson's module for Optional"
        wrong += compare(setup.name, plain, with_swell, allowed(setup, True))
        if setup.choice in ("", "jpa"):
            as_server = {key: value for key, value in plain.items() if not key.startswith("other run")}
            wrong += compare(setup.name + ", switched off", as_server, serve(setup, "with", "off", "--swell.enabled=false"), allowed(setup, False))
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
