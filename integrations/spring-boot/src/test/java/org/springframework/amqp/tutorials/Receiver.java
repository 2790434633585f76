package org.springframework.amqp.tutorials;

import io.swell.spring.SwellDeployment;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;

/** In the package that RabbitMQ's tutorial uses. */
@SwellDeployment("hello")
@RabbitListener(queues = "hello", concurrency = "3")
public class Receiver {

    @RabbitHandler
    void receive(String text) {
        System.out.println(text);
    }
}
