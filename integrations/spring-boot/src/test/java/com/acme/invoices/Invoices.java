package com.acme.invoices;

import io.swell.spring.SwellDeployment;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.stereotype.Component;

@Component
public class Invoices {

    @SwellDeployment("invoices")
    @RabbitListener(queuesToDeclare = @Queue("invoices"), concurrency = "4")
    void send(String invoice) {
        System.out.println("sent " + invoice);
    }
}
