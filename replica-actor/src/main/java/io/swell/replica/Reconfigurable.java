package io.swell.replica;

import com.typesafe.config.Config;

/**
 * Implemented by a handler or a service's object that can take a new {@code handler-config} without being replaced, and so without
 * loading its model again. Replicas get it one after another. Other changes of the deployment still replace them.
 */
@FunctionalInterface
public interface Reconfigurable {

    /**
     * Runs on the replica's thread, so no request begins meanwhile; those under way go on. If it throws or takes more than a minute, the
     * replicas that have the old configuration are replaced. They serve until then, so throw before changing anything.
     *
     * @param config all of the new {@code handler-config}
     */
    void reconfigure(Config config) throws Exception;
}
