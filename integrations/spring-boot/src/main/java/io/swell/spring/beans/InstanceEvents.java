package io.swell.spring.beans;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Delivers the application's events to the instances of replicas. An instance is usually created after the application has started,
 * so it first gets the events of the start, each exactly once. Thread-safe.
 */
public final class InstanceEvents implements ApplicationListener<ApplicationEvent> {

    /** The listeners of one instance, and how many events of the start they have had. */
    private final class Subscriber {
        private final ApplicationEventMulticaster listeners = new SimpleApplicationEventMulticaster();
        private int delivered;

        synchronized void catchUp() {
            while (delivered < startEvents.size()) {
                listeners.multicastEvent(startEvents.get(delivered++));
            }
        }
    }

    private final ConfigurableApplicationContext context;
    private final List<ApplicationEvent> startEvents = new CopyOnWriteArrayList<>();
    private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();

    public InstanceEvents(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        if (isOfStart(event)) {
            startEvents.add(event);
            subscribers.forEach(Subscriber::catchUp);
        }
    }

    /** A child context passes its events on to this one. Those are ordinary events. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isOfStart(ApplicationEvent event) {
        return (event instanceof ContextRefreshedEvent refreshed && refreshed.getApplicationContext() == context)
                || (event instanceof ApplicationStartedEvent started && started.getApplicationContext() == context)
                || (event instanceof ApplicationReadyEvent ready && ready.getApplicationContext() == context);
    }

    /** Adds the steps that end the subscription to the list. */
    void subscribe(DeploymentBean bean, Object instance, List<Runnable> undo) {
        ApplicationEventMulticaster multicaster = context.getBean(
                AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME, ApplicationEventMulticaster.class);
        Subscriber subscriber = new Subscriber();
        for (ApplicationListener<?> listener : InstanceListeners.of(bean.name(), instance, context)) {
            ApplicationListener<?> ofOtherEvents = new GenericApplicationListenerAdapter(listener) {
                @Override
                public void onApplicationEvent(ApplicationEvent event) {
                    if (!isOfStart(event)) {
                        super.onApplicationEvent(event);
                    }
                }

                @Override
                public boolean supportsAsyncExecution() {
                    return listener.supportsAsyncExecution();
                }
            };
            subscriber.listeners.addApplicationListener(listener);
            multicaster.addApplicationListener(ofOtherEvents);
            undo.add(() -> multicaster.removeApplicationListener(ofOtherEvents));
        }
        subscribers.add(subscriber);
        undo.add(() -> subscribers.remove(subscriber));
        subscriber.catchUp();
    }
}
