package io.swell.spring.listeners;

import java.util.stream.Stream;
import org.springframework.context.annotation.DeferredImportSelector;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/** Imports Spring Boot's configuration for RabbitMQ or Kafka, whose packages differ between its versions. */
final class BootSupport implements DeferredImportSelector {

    @Override
    public String[] selectImports(AnnotationMetadata application) {
        Stream<String> names = application.getClassName().contains("Kafka")
                ? Stream.of("autoconfigure.kafka.KafkaAutoConfiguration", "kafka.autoconfigure.KafkaAutoConfiguration")
                : Stream.of(
                        "autoconfigure.amqp.RabbitAutoConfiguration", "rabbitmq.autoconfigure.RabbitAutoConfiguration");
        return names.map(rest -> "org.springframework.boot." + rest)
                .filter(type -> ClassUtils.isPresent(type, null))
                .toArray(String[]::new);
    }
}
