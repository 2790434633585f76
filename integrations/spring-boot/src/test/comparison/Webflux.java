package shop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.http.codec.*;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.handler.SimpleUrlHandlerMapping;
import org.springframework.web.reactive.socket.WebSocketHandler;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The shop's part for WebFlux. */
@RestController
@ConditionalOnWebApplication
class Webflux {

    @GetMapping("/deferred")
    Mono<Shop.Customer> deferred() {
        return Mono.just(Shop.ANN).delayElement(Duration.ofMillis(5));
    }

    @GetMapping("/events")
    Flux<Shop.Customer> events() {
        return Flux.just(Shop.ANN, Shop.ANN);
    }

    @Bean
    SimpleUrlHandlerMapping socket() {
        WebSocketHandler echo = session -> session.send(session.receive().map(message -> session.textMessage(message.getPayloadAsText())));
        return new SimpleUrlHandlerMapping(Map.of("/socket", echo), -1);
    }

    @EventListener
    void started(ApplicationReadyEvent event) {
        var context = event.getApplicationContext();
        print("the server", context.getBean(ServerCodecConfigurer.class));
        Map.of("own WebClient", WebClient.builder(), "Boot's WebClient", context.getBean(WebClient.Builder.class)).forEach((name, builder) -> {
            var request = builder.codecs(codecs -> print(name, codecs)).build().post().uri(context.getBean(Facts.class).echo());
            Facts.print("request of " + name, request.bodyValue(Shop.ANN).retrieve().bodyToMono(Map.class).block());
        });
    }

    private static void print(String name, CodecConfigurer codecs) {
        var readers = codecs.getReaders().stream().map(it -> it instanceof DecoderHttpMessageReader<?> reader ? reader.getDecoder() : it);
        var writers = codecs.getWriters().stream().map(it -> it instanceof EncoderHttpMessageWriter<?> writer ? writer.getEncoder() : it);
        Facts.print("converters of " + name, List.of(Facts.classesOf(readers.toList()), Facts.classesOf(writers.toList())));
    }
}
