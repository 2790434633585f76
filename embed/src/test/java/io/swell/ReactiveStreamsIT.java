package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.swell.replica.Emitter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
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

/** The compatibility kit of Reactive Streams, for an emitter's publisher and for a client's publisher on one node and between two. */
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

    private static NearAndFar nodes;

    @BeforeAll
    static void startNodes() {
        // Many of the kit's tests leave their streams open.
        nodes = new NearAndFar(
                "swell.deployments.numbers.max-ongoing-requests = 1000",
                node -> node.service("numbers", Numbers.class, replica -> NUMBERS),
                node -> node);
    }

    @AfterAll
    static void stopNodes() {
        nodes.close();
    }

    @TestFactory
    Stream<DynamicNode> publishersFollowTheRules() {
        return Stream.of(
                rules("emitter", NUMBERS),
                rules("one node", nodes.near.client("numbers", Numbers.class)),
                rules("two nodes", nodes.far.client("numbers", Numbers.class)));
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
