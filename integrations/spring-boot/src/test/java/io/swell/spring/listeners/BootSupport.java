package io.swell.spring.listeners;

import java.util.stream.Stream;
import org.springframework.context.annotation.DeferredImportSelector;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/** Imports Spring Boot's configuration for RabbitMQ or Kafka, whose packages differ between its versions. */
final class BootSupport implements DeferredImportSelector {

    @Override
    public String[] selectImports(AnnotationMetadata application) {
        String name = application.getClassName().contains("Kafka")
                ? "kafka.%sKafkaAutoConfiguration"
                : "amqp.%sRabbitAutoConfiguration";
        return Stream.of("autoconfigure." + name.formatted(""), name.formatted("autoconfigure."))
                .map(rest -> "org.springframework.boot." + rest)
                .filter(type -> ClassUtils.isPresent(type, null))
                .toArray(String[]::new);
    }
}
