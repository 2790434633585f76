package io.swell.shared.protocol.hosts;

/**
 * What the registration of a router's actor says about its life.
 *
 * @param poolSize {@code nr-of-instances} of the pool that it replaces on its node; 0 if it replaces none
 */
public record RouteeTraits(int poolSize) {

    public static final RouteeTraits PLAIN = new RouteeTraits(0);
}
