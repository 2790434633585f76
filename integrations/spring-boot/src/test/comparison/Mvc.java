package shop;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.handler.TextWebSocketHandler;

/** The shop's part for Spring MVC. */
@RestController
@EnableWebSocket
@ConditionalOnWebApplication
class Mvc implements WebSocketConfigurer {

    @GetMapping("/deferred")
    Callable<String> deferred() {
        boolean isVirtual = Thread.currentThread().toString().startsWith("Virtual");
        return () -> "virtual thread: " + isVirtual;
    }

    @GetMapping("/events")
    SseEmitter events() throws IOException {
        SseEmitter events = new SseEmitter();
        events.send(Shop.ANN);
        events.complete();
        return events;
    }

    @Override
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
        registry.addHandler(new Echo(), "/socket");
    }

    static class Echo extends TextWebSocketHandler {
        @Override
        protected void handleTextMessage(WebSocketSession session, TextMessage message) throws IOException {
            session.sendMessage(message);
        }
    }

    @EventListener
    void started(ApplicationReadyEvent event) {
        var adapter = event.getApplicationContext().getBean(RequestMappingHandlerAdapter.class);
        Facts.print("converters of the server", Facts.classesOf(adapter.getMessageConverters()));
    }
}
