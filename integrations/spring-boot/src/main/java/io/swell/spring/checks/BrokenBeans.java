package io.swell.spring.checks;

import io.swell.spring.beans.DeploymentBean;
import io.swell.spring.beans.ReplicaInstances;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.core.NestedExceptionUtils;

/**
 * Remembers which deployment beans cannot be created in this process, which keeps it from being ready. Thread-safe.
 *
 * <p>A plain bean that throws fails the start, so the same keeps a node that has just started from being ready. A later failure does
 * not count: its cause, such as a database that is down, would hit one node after another and take them all out of service.
 */
public final class BrokenBeans implements ReplicaInstances.Observer {

    private static final Duration START_PHASE = Duration.ofMinutes(2);

    private final LongSupplier nanos;
    private final Map<String, String> incomplete = new ConcurrentSkipListMap<>();
    private final Map<String, String> failing = new ConcurrentSkipListMap<>();
    private final Set<String> created = ConcurrentHashMap.newKeySet();
    private volatile long startedNanos;

    public BrokenBeans(LongSupplier nanos) {
        this.nanos = nanos;
        this.startedNanos = nanos.getAsLong();
    }

    /** The context has started, so replicas can. */
    void started() {
        startedNanos = nanos.getAsLong();
    }

    /** The bean lacks a dependency or a property. */
    void isIncomplete(DeploymentBean bean, String why) {
        incomplete.put(bean.deployment(), why);
    }

    @Override
    public void created(DeploymentBean bean) {
        created.add(bean.deployment());
        incomplete.remove(bean.deployment());
        failing.remove(bean.deployment());
    }

    @Override
    public void failed(DeploymentBean bean, Throwable cause) {
        if (!created.contains(bean.deployment()) && nanos.getAsLong() - startedNanos < START_PHASE.toNanos()) {
            failing.put(
                    bean.deployment(),
                    NestedExceptionUtils.getMostSpecificCause(cause).toString());
        }
    }

    /**
     * Empty if no bean is known to be broken.
     *
     * @param runsElsewhere whether a deployment has a replica on another node, so that this one would get no second attempt
     */
    public Optional<String> whyNotReady(Predicate<String> runsElsewhere) {
        failing.keySet().removeIf(runsElsewhere);
        return Stream.concat(incomplete.entrySet().stream(), failing.entrySet().stream())
                .map(it -> "the bean of the deployment " + it.getKey() + " cannot be created: " + it.getValue())
                .findFirst();
    }
}
