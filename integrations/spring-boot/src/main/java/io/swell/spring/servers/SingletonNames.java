package io.swell.spring.servers;

import java.util.List;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** The names of a type's singletons, for one thread that asks every second. Spring would examine all beans each time. */
final class SingletonNames {

    /** Finds a bean that has replaced another, or whose type was unknown while it was created. */
    private static final int CALLS_PER_SEARCH = 30;

    private final Class<?> type;
    private final ConfigurableListableBeanFactory beans;
    private List<String> names = List.of();
    private int singletons;
    private long calls;

    SingletonNames(Class<?> type, ConfigurableListableBeanFactory beans) {
        this.type = type;
        this.beans = beans;
    }

    List<String> get() {
        int count = beans.getSingletonCount();
        if (calls++ % CALLS_PER_SEARCH == 0 || count != singletons) {
            names = List.of(beans.getBeanNamesForType(type, false, false));
            singletons = count;
        }
        return names;
    }
}
