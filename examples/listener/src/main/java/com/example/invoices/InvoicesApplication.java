package com.example.invoices;

import org.springframework.amqp.core.AmqpTemplate;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Runs the listener. With {@code --publish=N}, it first puts so many invoices into the queue. */
@SpringBootApplication
public class InvoicesApplication {

    public static void main(String[] args) {
        SpringApplication.run(InvoicesApplication.class, args);
    }

    @Bean
    ApplicationRunner publisher(AmqpTemplate broker, @Value("${publish:0}") int count) {
        return arguments -> {
            for (int number = 1; number <= count; number++) {
                broker.convertAndSend("invoices", "invoice-" + number);
            }
        };
    }
}
