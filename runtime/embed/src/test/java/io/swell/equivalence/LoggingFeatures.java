package io.swell.equivalence;

import static io.swell.equivalence.Feature.classic;
import static io.swell.equivalence.Feature.onAsk;
import static io.swell.equivalence.Feature.reacting;
import static io.swell.equivalence.Feature.setup;
import static io.swell.equivalence.Feature.typed;

import akka.actor.AbstractActor;
import akka.actor.AbstractLoggingActor;
import akka.actor.Props;
import akka.actor.typed.LogOptions;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.event.DiagnosticLoggingAdapter;
import akka.event.Logging;
import io.swell.equivalence.Protocol.Ask;
import java.util.Map;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.event.Level;

/** Akka's chapters on logging. */
final class LoggingFeatures {

    private static final String USER = Bystander.KEY_PREFIX + "user";

    private LoggingFeatures() {}

    static Feature logsUnderTheNameOfItsClass() {
        return typed(trace -> Behaviors.receive((context, message) -> {
                    context.getLog().info(trace.mark("got {}"), message);
                    return Behaviors.same();
                }))
                .whenSent("a")
                .shows("log: LoggingFeatures got a");
    }

    static Feature choosesTheNameOfItsLogger() {
        return setup((context, trace) -> {
                    context.setLoggerName(LoggingFeatures.class.getPackageName() + ".Audit");
                    return onAsk(ask -> {
                        context.getLog().info(trace.mark(ask.text()));
                        return Behaviors.same();
                    });
                })
                .whenSent("a")
                .shows("log: Audit a");
    }

    static Feature logsWithItsPath() {
        return setup((context, trace) -> onAsk(ask -> {
                    context.getLog().debug("fills the MDC");
                    return ask.answer(String.valueOf(MDC.get("akkaSource"))
                            .endsWith(context.getSelf().path().toStringWithoutAddress()));
                }))
                .whenSent("a", "b")
                .shows("caller: true", "caller: true");
    }

    static Feature hasItsMdcClearedAfterEachMessage() {
        return setup((context, trace) -> {
                    context.setLoggerName(LoggingFeatures.class);
                    return onAsk(ask -> {
                        if (ask.is("hold")) {
                            trace.hold();
                            return Behaviors.same();
                        }
                        if (ask.is("ann")) {
                            MDC.put(USER, ask.text());
                        }
                        context.getLog().info(trace.mark(ask.text()));
                        return Behaviors.same();
                    });
                })
                .when(caller -> caller.sendWhileHeld("ann", "guest", "guest"))
                .shows(
                        "actor: holds",
                        "log: LoggingFeatures ann {shop.user=ann}",
                        "log: LoggingFeatures guest",
                        "log: LoggingFeatures guest");
    }

    static Feature hasAnMdcForEachMessage() {
        return setup((context, trace) -> {
                    context.setLoggerName(LoggingFeatures.class);
                    return Behaviors.withMdc(
                            Object.class,
                            Map.of(Bystander.KEY_PREFIX + "city", "Bonn"),
                            message -> ((Ask) message).is("ann") ? Map.of(USER, "ann") : Map.of(),
                            onAsk(ask -> {
                                context.getLog().info(trace.mark(ask.text()));
                                return Behaviors.same();
                            }));
                })
                .whenSent("ann", "guest")
                .shows(
                        "log: LoggingFeatures ann {shop.city=Bonn, shop.user=ann}",
                        "log: LoggingFeatures guest {shop.city=Bonn}");
    }

    static Feature logsEachMessage() {
        return typed(trace -> Behaviors.logMessages(
                        LogOptions.create()
                                .withLevel(Level.INFO)
                                .withLogger(LoggerFactory.getLogger(LoggingFeatures.class)),
                        TypedActors.echo()))
                .when(caller -> caller.send(caller.trace.mark("a")))
                .shows("log: LoggingFeatures actor [] received message: a", "caller: echo a");
    }

    static Feature hasItsFailureLoggedByItsSupervisor() {
        return typed(trace -> Behaviors.supervise(onAsk(ask -> {
                            throw new IllegalStateException(trace.mark("no disk"));
                        }))
                        .onFailure(SupervisorStrategy.restart()))
                .whenSent("a")
                .shows("log: ERROR with no disk");
    }

    static Feature hasItsClassicFailureLogged() {
        return reacting((actor, message, trace) -> {
                    throw new IllegalStateException(trace.mark("no disk"));
                })
                .whenSent("a")
                .shows("log: ERROR with no disk");
    }

    static Feature logsThroughTheEventBus() {
        final class Chatty extends AbstractLoggingActor {
            @Override
            public Receive createReceive() {
                return receiveBuilder()
                        .matchAny(message -> log().info("got {}", message))
                        .build();
            }
        }
        return classic(trace -> Props.create(Chatty.class, Chatty::new))
                .when(caller -> caller.send(caller.trace.mark("a")))
                .shows("log: LoggingFeatures$1Chatty got a");
    }

    static Feature logsThroughTheEventBusWithAnMdc() {
        final class Diagnosed extends AbstractActor {
            private final DiagnosticLoggingAdapter log = Logging.getLogger(this);

            @Override
            public Receive createReceive() {
                return receiveBuilder()
                        .match(String.class, text -> {
                            log.setMDC(text.startsWith("ann") ? Map.of(USER, "ann") : Map.of());
                            log.info(text);
                        })
                        .build();
            }
        }
        return classic(trace -> Props.create(Diagnosed.class, Diagnosed::new))
                .when(caller -> caller.send(caller.trace.mark("ann"), caller.trace.mark("guest")))
                .shows("log: LoggingFeatures$1Diagnosed ann {shop.user=ann}", "log: LoggingFeatures$1Diagnosed guest");
    }
}
