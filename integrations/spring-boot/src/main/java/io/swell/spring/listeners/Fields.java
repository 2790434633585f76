package io.swell.spring.listeners;

import java.util.Optional;
import org.springframework.beans.DirectFieldAccessor;

/** Reads settings for which Spring's containers and factories have a setter but no public getter. */
final class Fields {

    private Fields() {}

    static <T> Optional<T> find(Object owner, String name, Class<T> type) {
        return Optional.ofNullable(new DirectFieldAccessor(owner).getPropertyValue(name))
                .map(type::cast);
    }

    static <T> T get(Object owner, String name, Class<T> type) {
        return find(owner, name, type)
                .orElseThrow(() -> new IllegalArgumentException(owner.getClass().getSimpleName() + " has no " + name));
    }
}
