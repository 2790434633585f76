package io.swell.spring.checks;

import io.swell.spring.SwellDeployment;
import io.swell.spring.beans.DeploymentBean;
import io.swell.spring.beans.PoolBeans;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the work that plain beans begin by themselves, and would begin again in each node of a pool. Only the application knows whether that
 * is right: a cache must be refreshed everywhere, and an invoice must be sent once.
 */
final class RepeatedWork {

    private static final Set<Class<?>> START_EVENTS =
            Set.of(ContextRefreshedEvent.class, ApplicationStartedEvent.class, ApplicationReadyEvent.class);

    /** Their schedules and listeners look after their own JVM. Their runners start the application's work, such as its batch jobs. */
    private static final Pattern FRAMEWORKS = Pattern.compile(
            "(java|org\\.springframework|org\\.springdoc|io\\.micrometer|io\\.swell\\.spring\\.(beans|boot|health|listeners|servers))\\..*");

    private final ConfigurableListableBeanFactory beans;

    private final Set<String> found = new TreeSet<>();

    private RepeatedWork(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** A paragraph with the cure; empty if there is no such work. */
    static Optional<String> in(ConfigurableListableBeanFactory beans) {
        RepeatedWork search = new RepeatedWork(beans);
        Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> !beans.getBeanDefinition(name).isAbstract() && !PoolBeans.isMarked(name, beans))
                .forEach(search::check);
        return search.found.isEmpty()
                ? Optional.empty()
                : Optional.of("Each node that a pool adds would repeat the work below. To keep a bean out of those"
                        + " nodes, annotate it with @OutsidePools. If the rest may run in every JVM, set"
                        + " swell.spring.work-in-every-jvm=true.\n  " + String.join("\n  ", search.found));
    }

    private void check(String name) {
        Class<?> declared = beans.getType(name, false);
        boolean isDeployment = beans.findAnnotationOnBean(name, SwellDeployment.class, false) != null;
        if (declared == null || (isDeployment && !DeploymentBean.isListener(declared))) {
            return;
        }
        Class<?> type = ClassUtils.getUserClass(declared);
        if (ApplicationRunner.class.isAssignableFrom(type) || CommandLineRunner.class.isAssignableFrom(type)) {
            found.add(name + ": a runner");
        }
        if (FRAMEWORKS.matcher(type.getName()).matches()) {
            return;
        }
        checkRoles(name, type);
        List<Method> methods = methodsOf(type);
        methods.forEach(method -> checkCallback(name + "." + method.getName(), method));
        if (!DeploymentBean.isListener(type)) {
            methods.stream()
                    .filter(method -> !isScaled(method))
                    .forEach(method -> checkListener(name + "." + method.getName(), method));
        } else if (!isDeployment && methods.stream().noneMatch(RepeatedWork::isScaled)) {
            checkListener(name, type);
        }
    }

    private void checkRoles(String name, Class<?> type) {
        if (SchedulingConfigurer.class.isAssignableFrom(type)) {
            found.add(name + ": a SchedulingConfigurer");
        }
        ResolvableType listener = ResolvableType.forClass(type).as(ApplicationListener.class);
        if (START_EVENTS.contains(listener.getGeneric().toClass())) {
            found.add(name + ": a listener for the application's start");
        }
    }

    private void checkCallback(String place, Method method) {
        MergedAnnotations annotations = annotationsOf(method);
        if (annotations.isPresent(Scheduled.class)) {
            found.add(place + ": @Scheduled");
        }
        MergedAnnotation<EventListener> listener = annotations.get(EventListener.class);
        if (listener.isPresent()
                && Stream.concat(Stream.of(listener.getClassArray("classes")), Stream.of(method.getParameterTypes()))
                        .anyMatch(START_EVENTS::contains)) {
            found.add(place + ": a listener for the application's start");
        }
    }

    private void checkListener(String place, AnnotatedElement element) {
        BeanDifferences.messageListenersOn(element).forEach(listener -> found.add(place + ": @" + listener));
    }

    private static boolean isScaled(Method method) {
        return annotationsOf(method).isPresent(SwellDeployment.class);
    }

    private static MergedAnnotations annotationsOf(AnnotatedElement element) {
        return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
    }

    private static List<Method> methodsOf(Class<?> type) {
        try {
            return List.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS));
        } catch (IllegalStateException | LinkageError _) {
            return List.of(); // its methods name classes that are absent, so Spring finds no annotation there either
        }
    }
}
