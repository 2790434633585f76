package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.swell.replica.Emitter;
import io.swell.testsupport.ForkedJvm;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.TestFactory;
import org.reactivestreams.tck.TestEnvironment;
import org.reactivestreams.tck.flow.FlowPublisherVerification;
import org.testng.SkipException;

/** The compatibility kit of Reactive Streams, for an emitter's publisher and for a client's publisher in one JVM and between two. */
class ReactiveStreamsIT {

    interface Numbers {
        /** Fails if the count is negative. */
        Flow.Publisher<Long> upTo(long count);
    }

    private static final Numbers NUMBERS = count -> Emitter.publisher(out -> {
        if (count < 0) {
            throw new IllegalStateException("out of numbers");
        }
        for (long next = 0; next < count; next++) {
            out.emit(next);
        }
    });

    /** Milliseconds. Only a failing test waits for a signal this long. */
    private static final long PATIENCE = 30_000;

    private static final long QUIET = 50;
    private static final long POLL = 20;

    private static final class Kit extends FlowPublisherVerification<Long> {
        private final Numbers numbers;

        Kit(Numbers numbers) {
            super(new TestEnvironment(PATIENCE, QUIET, POLL), 3_000);
            this.numbers = numbers;
        }

        @Override
        public Flow.Publisher<Long> createFlowPublisher(long count) {
            return numbers.upTo(count);
        }

        @Override
        public Flow.Publisher<Long> createFailedFlowPublisher() {
            return numbers.upTo(-1);
        }
    }

    /** Many of the kit's tests leave their streams open. */
    private static final String SETTINGS = "swell.deployments.numbers.max-ongoing-requests = 1000\n";

    private static final Duration START = Duration.ofMinutes(3);

    /** The other JVM, which runs the replica. It ends with its standard input. */
    static final class Replicas {
        public static void main(String[] arguments) throws IOException {
            System.out.println("address=" + withReplica().system().address());
            System.in.readAllBytes();
            Runtime.getRuntime().halt(0);
        }
    }

    private static ForkedJvm otherJvm;
    private static Swell alone;
    private static Swell caller;

    private static Swell withReplica() {
        return Swell.node(NearAndFar.system(SETTINGS))
                .service("numbers", Numbers.class, replica -> NUMBERS)
                .start();
    }

    @BeforeAll
    static void startNodes() {
        otherJvm = ForkedJvm.of(Replicas.class).start("replicas");
        alone = withReplica();
        String address = otherJvm.awaitLine("address=", START).split("=", 2)[1];
        caller = Swell.node(NearAndFar.system(SETTINGS + NearAndFar.JOINING.formatted(address)))
                .start();
        // The kit's patience is not meant for a cluster that forms.
        await().atMost(START).ignoreExceptions().until(() -> {
            try (Stream<Long> first =
                    Clients.read(caller.client("numbers", Numbers.class).upTo(1))) {
                return first.toList().equals(List.of(0L));
            }
        });
    }

    @AfterAll
    static void stopNodes() {
        otherJvm.close();
        NearAndFar.terminate(List.of(alone.system(), caller.system()));
    }

    @TestFactory
    Stream<DynamicNode> publishersFollowTheRules() {
        return Stream.of(
                rules("emitter", NUMBERS),
                rules("one JVM", alone.client("numbers", Numbers.class)),
                rules("two JVMs", caller.client("numbers", Numbers.class)));
    }

    /** The kit has methods for the rules that it cannot test, too. */
    private static DynamicNode rules(String name, Numbers numbers) {
        return dynamicContainer(
                name,
                Arrays.stream(Kit.class.getMethods())
                        .filter(rule -> rule.isAnnotationPresent(org.testng.annotations.Test.class))
                        .filter(rule -> !rule.getName().startsWith("untested"))
                        .sorted(Comparator.comparing(Method::getName))
                        .map(rule -> dynamicTest(rule.getName(), () -> check(rule, new Kit(numbers)))));
    }

    private static void check(Method rule, Kit kit) throws Throwable {
        kit.setUp();
        try {
            rule.invoke(kit);
        } catch (InvocationTargetException e) {
            if (!(e.getCause() instanceof SkipException skipped)) {
                throw e.getCause();
            }
            assertThat(rule.getName()).as(skipped.getMessage()).startsWith("optional");
            Assumptions.abort(skipped.toString());
        }
    }
}
