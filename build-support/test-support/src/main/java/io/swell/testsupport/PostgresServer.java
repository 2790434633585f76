package io.swell.testsupport;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A PostgreSQL server for tests, with a new database on a free port of the loopback address. */
public final class PostgresServer {

    /** PostgreSQL refuses to run as root. */
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    private static final Optional<Path> PGBOUNCER = Programs.find("pgbouncer");

    private final List<Process> poolers = new ArrayList<>();
    private final Path programs;
    private final Path folder;
    private final int port = FreePorts.one();

    public PostgresServer(Path programs) throws Exception {
        this.programs = programs;
        // Root's own temporary folder may be closed to other users.
        this.folder = Files.createTempDirectory(
                Path.of(IS_ROOT ? "/tmp" : System.getProperty("java.io.tmpdir")), "swell-postgres");
        if (IS_ROOT) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
        run("initdb", "--auth=trust", "--username=swell", "--no-sync", "--no-locale", "--encoding=UTF8");
        Files.writeString(
                folder.resolve("data/postgresql.conf"),
                "port = " + port + "\nlisten_addresses = '127.0.0.1'\nunix_socket_directories = ''\nfsync = off\n",
                StandardOpenOption.APPEND);
    }

    /** The folder with its programs: where Debian has them, or on the path. */
    public static Optional<Path> installed() {
        Stream<Path> debian = Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
                .flatMap(Stream::of)
                .map(version -> version.toPath().resolve("bin"));
        Stream<Path> path = Programs.find("postgres").map(Path::getParent).stream();
        return Stream.concat(debian, path)
                .filter(each -> Files.isExecutable(each.resolve("postgres")))
                .findFirst();
    }

    /** For JDBC. */
    public String url() {
        return url(port);
    }

    private static String url(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=swell&sslmode=disable";
    }

    public static boolean hasPgBouncer() {
        return PGBOUNCER.isPresent();
    }

    /** Starts a PgBouncer in front of the server, until that is removed, and returns its URL. It listens a moment later. */
    public String behindPgBouncer(String poolMode) throws IOException {
        int front = FreePorts.one();
        Path users = Files.writeString(folder.resolve("users"), "\"swell\" \"\"\n");
        Path settings = Files.writeString(folder.resolve(front + ".ini"), """
                [databases]
                postgres = host=127.0.0.1 port=%d
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = trust
                auth_file = %s
                pool_mode = %s
                server_round_robin = 1
                ignore_startup_parameters = extra_float_digits
                """.formatted(port, front, users, poolMode));
        poolers.add(begin(List.of(PGBOUNCER.orElseThrow().toString(), settings.toString())));
        return url(front);
    }

    public void start() throws Exception {
        run("pg_ctl", "start", "--timeout=120");
    }

    public void stop() throws Exception {
        run("pg_ctl", "stop", "--timeout=120");
    }

    public void remove() throws Exception {
        for (Process pooler : poolers) {
            pooler.destroyForcibly().waitFor();
        }
        stop();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void run(String program, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(programs.resolve(program).toString(), "--pgdata=data"));
        command.addAll(List.of(arguments));
        if (begin(command).waitFor() != 0) {
            throw new IOException(command + " failed:\n" + Files.readString(folder.resolve("log")));
        }
    }

    private Process begin(List<String> program) throws IOException {
        List<String> command = new ArrayList<>(
                IS_ROOT ? List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups") : List.of());
        command.addAll(program);
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
    }
}
