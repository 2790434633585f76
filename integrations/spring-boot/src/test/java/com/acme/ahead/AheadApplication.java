package com.acme.ahead;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.spring.SwellClient;
import io.swell.spring.SwellDeployment;
import io.swell.spring.boot.SwellAutoConfiguration;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** A small application for Spring's AOT processing, with both kinds of deployment beans and of clients. */
@SpringBootConfiguration
@ImportAutoConfiguration(SwellAutoConfiguration.class)
@Import(AheadApplication.Polite.class)
public class AheadApplication {

    public interface Greeter {
        String greet(String name);
    }

    public interface Lengths {
        int of(String text);
    }

    @SwellDeployment("greeter")
    static class Polite implements Greeter {
        @Value("${greeting:Hello}")
        String greeting;

        Polite(ReplicaContext replica) {}

        @Override
        public String greet(String name) {
            return greeting + ", " + name + (RequestContext.current().isPresent() ? " from a replica" : "");
        }
    }

    @Bean
    @SwellDeployment("lengths")
    Lengths counting() {
        return String::length;
    }

    @Bean
    ApplicationRunner calls(Greeter greeter, @SwellClient("lengths") Lengths lengths, ApplicationContext context) {
        return arguments -> System.out.printf(
                "answers: %s; %d; generated code %s; health %s%n",
                greeter.greet("Ada"),
                lengths.of("abc"),
                AotDetector.useGeneratedArtifacts(),
                context.containsBean("swellHealthIndicator"));
    }

    public static void main(String[] arguments) {
        new SpringApplicationBuilder(AheadApplication.class)
                .web(WebApplicationType.NONE)
                .run(arguments);
    }
}
