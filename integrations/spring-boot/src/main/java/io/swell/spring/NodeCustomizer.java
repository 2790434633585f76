package io.swell.spring;

import io.swell.NodeBuilder;

/**
 * A bean that changes the application's node before it starts, for instance to add a handler that is no bean. Customizers run in their
 * {@code @Order}, after the starter's own setup. They cannot inject a client or {@code Swell}, which need the started node.
 *
 * <p>Beans of the types {@code ValueModule}, {@code CallInterceptor} and {@code RequestInterceptor} need no customizer.
 */
@FunctionalInterface
public interface NodeCustomizer {

    /** Must not call {@link NodeBuilder#start}. */
    void customize(NodeBuilder node);
}
