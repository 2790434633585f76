package io.swell.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.FreePorts;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A server with a new database on a free port of the loopback address. */
final class PostgresServer {

    /** PostgreSQL refuses to run as root. */
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    private final Path programs;
    private final Path folder;
    private final int port = FreePorts.one();

    PostgresServer(Path programs) throws Exception {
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
    static Optional<Path> installed() {
        Stream<Path> debian = Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
                .flatMap(Stream::of)
                .map(version -> version.toPath().resolve("bin"));
        Stream<Path> path = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(Path::of);
        return Stream.concat(debian, path)
                .filter(each -> Files.isExecutable(each.resolve("postgres")))
                .findFirst();
    }

    DataSource database() {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=swell&sslmode=disable");
        return database;
    }

    void start() throws Exception {
        run("pg_ctl", "start", "--timeout=120");
    }

    void stop() throws Exception {
        run("pg_ctl", "stop", "--timeout=120");
    }

    void remove() throws Exception {
        stop();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void run(String program, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(
                IS_ROOT ? List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups") : List.of());
        command.addAll(List.of(programs.resolve(program).toString(), "--pgdata=data"));
        command.addAll(List.of(arguments));
        Path log = folder.resolve("log");
        int exitCode = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start()
                .waitFor();
        assertThat(exitCode).as("%s%n%s", command, Files.readString(log)).isZero();
    }
}
