package io.swell.spring.beans;

import java.util.ArrayList;
import java.util.List;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.context.event.EventListenerMethodProcessor;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Collects the event listeners of one instance. Spring's listeners for annotated methods look their bean up by its name, so they are
 * created for this small context, in which that name is the instance. Conditions, results and transaction phases then work as usual.
 */
final class InstanceListeners extends GenericApplicationContext {

    private record Runners(Object instance) implements ApplicationListener<ApplicationStartedEvent> {
        @Override
        public void onApplicationEvent(ApplicationStartedEvent started) {
            try {
                if (instance instanceof ApplicationRunner runner) {
                    runner.run(new DefaultApplicationArguments(started.getArgs()));
                }
                if (instance instanceof CommandLineRunner runner) {
                    runner.run(started.getArgs());
                }
            } catch (Exception e) {
                throw new IllegalStateException("the runner of a replica's instance failed", e);
            }
        }
    }

    private final ConfigurableApplicationContext application;
    private final List<ApplicationListener<?>> listeners = new ArrayList<>();

    private InstanceListeners(ConfigurableApplicationContext application) {
        this.application = application;
    }

    static List<ApplicationListener<?>> of(String name, Object instance, ConfigurableApplicationContext application) {
        InstanceListeners context = new InstanceListeners(application);
        context.addAnnotatedMethods(name, instance);
        if (instance instanceof ApplicationListener<?> listener) {
            context.addApplicationListener(listener);
        }
        if (instance instanceof ApplicationRunner || instance instanceof CommandLineRunner) {
            context.addApplicationListener(new Runners(instance));
        }
        return context.listeners;
    }

    private void addAnnotatedMethods(String name, Object instance) {
        Class<?> type = AopProxyUtils.ultimateTargetClass(instance);
        RootBeanDefinition definition = new RootBeanDefinition(type);
        definition.setAttribute(AutoProxyUtils.ORIGINAL_TARGET_CLASS_ATTRIBUTE, type);
        registerBeanDefinition(name, definition);
        getBeanFactory().registerSingleton(name, instance);
        getBeanFactory().setParentBeanFactory(application.getBeanFactory());
        application
                .getBeanFactory()
                .getBeansOfType(EventListenerFactory.class, false, false)
                .forEach(getBeanFactory()::registerSingleton);
        EventListenerMethodProcessor processor = new EventListenerMethodProcessor();
        processor.setApplicationContext(this);
        processor.postProcessBeanFactory(getBeanFactory());
        processor.afterSingletonsInstantiated();
    }

    @Override
    public void addApplicationListener(ApplicationListener<?> listener) {
        listeners.add(listener);
    }

    @Override
    public void publishEvent(ApplicationEvent event) {
        application.publishEvent(event);
    }

    @Override
    public void publishEvent(Object event) {
        application.publishEvent(event);
    }

    /** It is never refreshed, since its only bean exists already. */
    @Override
    protected void assertBeanFactoryActive() {}
}
