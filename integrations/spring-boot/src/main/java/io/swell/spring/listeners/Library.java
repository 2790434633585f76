package io.swell.spring.listeners;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.util.ClassUtils;

/** A library whose listeners can be scaled. Its classes are only named, since the application may not have them. */
enum Library {
    RABBIT("Spring AMQP", "org.springframework.amqp.rabbit", "RabbitListener"),
    KAFKA("Spring Kafka", "org.springframework.kafka", "KafkaListener"),
    SQS("Spring Cloud AWS", "io.awspring.cloud.sqs", "SqsListener");

    private final String title;
    private final String root;
    private final String annotation;

    Library(String title, String root, String annotation) {
        this.title = title;
        this.root = root;
        this.annotation = root + ".annotation." + annotation;
    }

    /** Empty unless it is the annotation of a listener. */
    static Optional<Library> of(MergedAnnotation<?> found) {
        return Stream.of(values())
                .filter(each -> each.annotation.equals(found.getType().getName()))
                .findAny();
    }

    String inPackage(String name) {
        return root + "." + name;
    }

    boolean isPresent(@Nullable ClassLoader classes) {
        return ClassUtils.isPresent(annotation, classes);
    }

    @Override
    public String toString() {
        return title;
    }
}
