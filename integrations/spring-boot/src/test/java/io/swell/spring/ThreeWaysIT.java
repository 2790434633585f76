package io.swell.spring;

import static io.swell.spring.Applications.PATIENCE;
import static java.util.Objects.requireNonNull;

import com.acme.library.LibraryApplication;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.h2.tools.Server;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs {@link LibraryChecks} with plain beans, with deployments in the caller's process, and with deployments in another JVM. */
class ThreeWaysIT {

    static {
        System.setProperty("h2.bindAddress", "127.0.0.1");
    }

    private static String[] with(String... more) {
        return Stream.concat(Stream.of("--spring.profiles.active=library"), Stream.of(more))
                .toArray(String[]::new);
    }

    private abstract static class Started extends LibraryChecks {
        private @Nullable ConfigurableApplicationContext application;

        Started(Way way) {
            super(way);
        }

        void start(String... arguments) {
            application = new SpringApplicationBuilder(LibraryApplication.class)
                    .registerShutdownHook(false)
                    .run(with(arguments));
        }

        @Override
        ConfigurableApplicationContext application() {
            return requireNonNull(application);
        }

        @AfterAll
        void stop() {
            if (application != null) {
                application.close();
            }
        }
    }

    @Nested
    class PlainBeans extends Started {
        PlainBeans() {
            super(Way.PLAIN);
        }

        @BeforeAll
        void startWithoutSwell() {
            start("--swell.enabled=false");
        }
    }

    @Nested
    class OneProcess extends Started {
        OneProcess() {
            super(Way.ONE_PROCESS);
        }

        @BeforeAll
        void startAlone() {
            start();
        }
    }

    @Nested
    class TwoProcesses extends Started {
        private @Nullable Server database;
        private @Nullable ForkedJvm host;

        TwoProcesses() {
            super(Way.TWO_PROCESSES);
        }

        @BeforeAll
        void startBoth(@TempDir Path state) throws SQLException {
            database = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
            int port = FreePorts.several(1).get(0);
            String url = "--spring.datasource.url=jdbc:h2:tcp://127.0.0.1:" + database.getPort() + "/mem:library";
            String seed = "--akka.cluster.seed-nodes=akka://library@127.0.0.1:" + port;
            host = ForkedJvm.of(
                            LibraryApplication.class,
                            with(
                                    url,
                                    seed,
                                    "--akka.remote.artery.canonical.port=" + port,
                                    "--swell.cluster.state-folder=" + state))
                    .start("library");
            host.awaitLine("the library is open", PATIENCE.multipliedBy(2));
            start(url, seed, "--akka.cluster.roles=handle", "--spring.jpa.hibernate.ddl-auto=none");
        }

        @Override
        void assertMethodLogged(CapturedOutput output, String... texts) {
            requireNonNull(host)
                    .awaitLine(
                            "the method's line",
                            PATIENCE,
                            line -> Stream.of(texts).allMatch(line::contains));
        }

        @AfterAll
        @Override
        void stop() {
            try {
                super.stop();
            } finally {
                Stream.ofNullable(host).forEach(ForkedJvm::close);
                Stream.ofNullable(database).forEach(Server::stop);
            }
        }
    }
}
