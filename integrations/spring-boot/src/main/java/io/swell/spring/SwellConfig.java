package io.swell.spring;

import com.typesafe.config.Config;
import io.swell.node.NodeMain;

/**
 * The configuration of this application's node, as a bean. An application that has an actor system of its own creates it with this:
 *
 * <pre>
 * &#64;Bean
 * ActorSystem&lt;Void&gt; system(SwellConfig config) {
 *     return ActorSystem.create(guardian(), "shop", config.get());
 * }
 * </pre>
 */
@FunctionalInterface
public interface SwellConfig {

    /** Spring's properties over {@code application.conf} over the {@linkplain NodeMain#withDefaults defaults of a node}. */
    Config get();
}
