package io.swell.controller.autoscaling;

import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.BacklogConfig;
import io.swell.shared.input.NearestKey;
import io.swell.shared.text.ShortText;
import java.lang.reflect.InvocationTargetException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Creates policies by the name that a configuration gives. */
final class PolicyNames {

    /** Policies that come with Swell. Commands, messages and the page take their names from here. */
    static final SortedMap<String, Supplier<AutoscalingPolicy>> ALL =
            Collections.unmodifiableSortedMap(new TreeMap<>(Map.<String, Supplier<AutoscalingPolicy>>of(
                    AutoscalingConfig.ONGOING_REQUESTS,
                    OngoingRequestsPolicy::new,
                    "panic-window",
                    PanicWindowPolicy::new,
                    "target-tracking",
                    TargetTrackingPolicy::new,
                    AutoscalingConfig.ADAPTIVE,
                    AdaptivePolicy::new,
                    BacklogConfig.POLICY,
                    BacklogPolicy::new)));

    private static final Set<Class<?>> CLASSES = ALL.values().stream()
            .map(Supplier::get)
            .map(AutoscalingPolicy::getClass)
            .collect(Collectors.toUnmodifiableSet());

    private PolicyNames() {}

    /** Whether it comes with Swell. */
    static boolean isBuiltIn(AutoscalingPolicy policy) {
        return policy instanceof UnusablePolicy || CLASSES.contains(policy.getClass());
    }

    /** Whether it has a state that the next controller continues from. */
    static boolean remembers(String name) {
        try {
            return policy(name) instanceof RememberingPolicy;
        } catch (IllegalArgumentException _) {
            return false; // the deployment's status says why
        }
    }

    /** The policy of that name, or an {@link UnusablePolicy}. */
    static AutoscalingPolicy policyOrStandIn(String name) {
        try {
            return policy(name);
        } catch (IllegalArgumentException e) {
            return new UnusablePolicy(String.valueOf(e.getMessage()));
        }
    }

    static AutoscalingPolicy policy(String name) {
        Supplier<AutoscalingPolicy> known = ALL.get(name);
        if (known != null) {
            return known.get();
        }
        if (!name.contains(".")) {
            String nearest = NearestKey.to(name, ALL.keySet()).orElseThrow();
            throw refused(
                    "must be one of " + ALL.keySet() + " or the name of a class (nearest: " + nearest + ")", name);
        }
        return custom(name);
    }

    /** Creates a custom policy; the exception says why it cannot be. */
    private static AutoscalingPolicy custom(String name) {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        ClassLoader loader = context == null ? PolicyNames.class.getClassLoader() : context;
        try {
            Object made =
                    Class.forName(name, true, loader).getDeclaredConstructor().newInstance();
            if (made instanceof AutoscalingPolicy policy) {
                return policy;
            }
            throw refused("must name a class that implements " + AutoscalingPolicy.class.getName(), name);
        } catch (ClassNotFoundException _) {
            throw refused("must be one of " + ALL.keySet() + " or a class on the class path", name);
        } catch (NoSuchMethodException | IllegalAccessException | InstantiationException _) {
            throw refused("must name a class with a public constructor without parameters", name);
        } catch (InvocationTargetException | LinkageError | AssertionError | StackOverflowError e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw refused(
                    "must name a class that can be made (" + ShortText.of(cause.toString(), PolicyInUse.LONGEST_TEXT)
                            + ")",
                    name);
        }
    }

    private static IllegalArgumentException refused(String rule, String name) {
        return new IllegalArgumentException("policy " + rule + ", was: " + name);
    }
}
