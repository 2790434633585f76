package io.swell.spring.listeners;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/** Keeps the other tests' applications from connecting to a broker, merely because its library is on the class path. */
final class WithoutBrokers implements AutoConfigurationImportFilter {

    @Override
    public boolean[] match(String[] configurations, AutoConfigurationMetadata metadata) {
        boolean[] stays = new boolean[configurations.length];
        for (int i = 0; i < stays.length; i++) {
            stays[i] = !String.valueOf(configurations[i]).matches(".*\\.(amqp|kafka|jms)\\..*");
        }
        return stays;
    }
}
