package io.swell.spring.listeners;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import io.micrometer.core.instrument.distribution.pause.PauseDetector;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.context.ApplicationContext;

/**
 * Creates timers in the application's registry, and never removes them there. A consumer of Spring Kafka removes its timers when it
 * stops, although the consumers of other replicas share them.
 */
final class LastingTimers extends SimpleMeterRegistry {

    private final MeterRegistry applications;

    private LastingTimers(MeterRegistry applications) {
        super(SimpleConfig.DEFAULT, applications.config().clock());
        this.applications = applications;
    }

    /** The context for a container, which takes its registry from there. */
    static ApplicationContext in(ApplicationContext context) {
        MeterRegistry registry = context.getBeanProvider(MeterRegistry.class).getIfUnique();
        if (registry == null) {
            return context;
        }
        var beans = new StaticListableBeanFactory(Map.of("meters", new LastingTimers(registry)));
        ProxyFactory proxy = new ProxyFactory(context);
        proxy.addAdvice((MethodInterceptor) call -> call.getMethod().getName().equals("getBeanProvider")
                        && MeterRegistry.class.equals(call.getArguments()[0])
                ? beans.getBeanProvider(MeterRegistry.class)
                : call.proceed());
        return (ApplicationContext) proxy.getProxy(context.getClassLoader());
    }

    @Override
    protected Timer newTimer(Meter.Id id, DistributionStatisticConfig statistics, PauseDetector pauses) {
        return Timer.builder(id.getName())
                .description(id.getDescription())
                .tags(id.getTags())
                .register(applications);
    }
}
