package io.swell.spring.listeners;

import io.swell.testsupport.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/** Starts a broker of the starter's tests, and runs a bench against it. */
public final class ListenerBench {

    private ListenerBench() {}

    public static void main(String[] args) throws Exception {
        Path folder = Files.createTempDirectory("swell-listeners");
        TestBroker broker =
                switch (args[1]) {
                    case "rabbit" -> new RabbitServer(folder);
                    case "kafka" -> args[0].equals("incidents") ? new KafkaServer(folder, 24) : new KafkaServer(folder);
                    default -> new SqsServer();
                };
        boolean isMet;
        try {
            isMet = args[0].equals("rate")
                    ? new EmptyJobs(broker).run()
                    : new IncidentTrial(broker, args[1]).run(List.of(args).subList(2, args.length));
        } finally {
            broker.kill();
            FileSystemUtils.deleteRecursively(folder);
        }
        System.out.println(isMet ? "met" : "MISSED");
        System.exit(isMet ? 0 : 1);
    }

    /** The arguments of an application that has none of the tests' settings for Swell. */
    static String[] arguments(TestBroker broker, String... own) {
        List<String> all = new ArrayList<>(broker.properties());
        all.addAll(List.of(own));
        all.add("spring.config.name=none");
        all.add("spring.main.banner-mode=off");
        all.add("logging.level.root=warn");
        all.add("akka.coordinated-shutdown.exit-jvm=off");
        all.add("akka.remote.artery.canonical.port=" + FreePorts.one());
        return all.stream().map(property -> "--" + property).toArray(String[]::new);
    }
}
