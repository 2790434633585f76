package io.swell.spring.servers;

import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.ReactorResourceFactory;

/** Reactor Netty for one of several applications in a JVM. */
final class OwnNetty {

    /** Spring would prefer the Tomcat that these tests also have. */
    @Bean
    NettyReactiveWebServerFactory netty() {
        return new NettyReactiveWebServerFactory();
    }

    /** By default, the end of one application closes the event loops of all. */
    @Bean
    ReactorResourceFactory ownResources() {
        ReactorResourceFactory resources = new ReactorResourceFactory();
        resources.setUseGlobalResources(false);
        return resources;
    }
}
