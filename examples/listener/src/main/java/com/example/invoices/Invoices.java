package com.example.invoices;

import io.swell.spring.SwellDeployment;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.stereotype.Component;

/** An ordinary listener, except for Swell's annotation. */
@Component
class Invoices {

    @SwellDeployment("invoices")
    @RabbitListener(queuesToDeclare = @Queue("invoices"), concurrency = "4")
    void send(String invoice) throws InterruptedException {
        Thread.sleep(2_000); // stands for a slow mail server
        System.out.println("sent " + invoice);
    }
}
