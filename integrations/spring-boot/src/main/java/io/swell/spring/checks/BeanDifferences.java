package io.swell.spring.checks;

import io.swell.spring.beans.DeploymentBean;
import io.swell.spring.beans.InjectionPoints;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.Aware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the features of Spring that a bean uses and that behave differently in a deployment, each as a sentence with the cure.
 * docs/integrate/spring.md has a row for each. Optional libraries are recognized by name.
 */
final class BeanDifferences {

    private static final String MOVE = "move it to a plain bean that calls the deployment";

    private static final String EACH_REPLICA =
            "runs in each replica of the process that publishes the event, and not at all if it has none; if it must run once, "
                    + MOVE;

    /** Spring calls these for a replica's instance as for a singleton. */
    private static final List<Class<?>> SUPPORTED = List.of(
            Aware.class,
            InitializingBean.class,
            DisposableBean.class,
            SmartInitializingSingleton.class,
            Lifecycle.class,
            FactoryBean.class);

    private static final Pattern COLLECTED_BY_TYPE = Pattern.compile("(org\\.springframework|jakarta\\.servlet)\\..*");

    private static final Pattern MESSAGE_LISTENER =
            Pattern.compile(".*\\.(Kafka|Rabbit|Jms|Pulsar|Sqs)(Listeners?|Handler)");

    private static final Pattern NEEDS_USER =
            Pattern.compile(".*\\.security\\..*\\.((Pre|Post)(Authorize|Filter)|Secured)|jakarta\\..*\\.RolesAllowed");

    private static final Pattern EXPORTED = Pattern.compile(
            "org\\.springframework\\..*\\.(Controller|ControllerAdvice|Endpoint|ManagedResource)|org\\.aspectj\\..*\\.Aspect");

    private static final Pattern OF_WEB_REQUEST = Pattern.compile(
            "jakarta\\.servlet\\.(http\\.)?(Http)?(ServletRequest|ServletResponse|Session)|org\\.springframework\\.web\\..*WebRequest");

    private final DeploymentBean bean;
    private final ConfigurableListableBeanFactory beans;
    private final boolean propagatesUser;
    private final List<String> found = new ArrayList<>();

    private BeanDifferences(DeploymentBean bean, ConfigurableListableBeanFactory beans, boolean propagatesUser) {
        this.bean = bean;
        this.beans = beans;
        this.propagatesUser = propagatesUser;
    }

    static List<String> of(DeploymentBean bean, ConfigurableListableBeanFactory beans, boolean propagatesUser) {
        BeanDifferences search = new BeanDifferences(bean, beans, propagatesUser);
        search.checkClass();
        search.checkInterfaces();
        Stream.of(ReflectionUtils.getUniqueDeclaredMethods(bean.type(), ReflectionUtils.USER_DECLARED_METHODS))
                .sorted(Comparator.comparing(Method::getName))
                .forEach(search::checkMethod);
        InjectionPoints.of(bean.template(), beans).forEach(search::checkInjection);
        return search.found.stream().distinct().toList();
    }

    private void checkClass() {
        String name = bean.type().getSimpleName();
        checkAdvice(name, bean.type());
        namesOn(bean.type(), EXPORTED)
                .forEach(it -> found.add(name + ": @" + it + " has no effect on a deployment; " + MOVE));
        MergedAnnotation<Scope> scope = MergedAnnotations.from(bean.source()).get(Scope.class);
        if (scope.isPresent() && !Set.of("", "singleton", "prototype").contains(scope.getString("value"))) {
            found.add(name + ": the scope " + scope.getString("value")
                    + " has no effect, since each replica has one instance; remove it");
        }
        if (annotationsOf(bean.type()).isPresent("jakarta.annotation.Priority")) {
            found.add(name + ": @Priority orders the client, but does not choose it among several beans; use @Primary");
        }
    }

    private void checkInterfaces() {
        for (Class<?> type : ClassUtils.getAllInterfacesForClassAsSet(bean.type())) {
            String name = bean.type().getSimpleName() + ": " + type.getSimpleName();
            if (ApplicationListener.class.isAssignableFrom(type)) {
                found.add(name + " " + EACH_REPLICA);
            } else if (type == ApplicationRunner.class || type == CommandLineRunner.class) {
                found.add(name + " runs for each replica that starts; if it must run once, " + MOVE);
            } else if (Ordered.class.isAssignableFrom(type)) {
                found.add(name + " does not order the client; use @Order");
            } else if (COLLECTED_BY_TYPE.matcher(type.getName()).matches()
                    && SUPPORTED.stream().noneMatch(it -> it.isAssignableFrom(type))
                    && bean.service().filter(type::isAssignableFrom).isEmpty()) {
                found.add(name + " has no effect, since other beans see only the client; " + MOVE);
            }
        }
    }

    private void checkMethod(Method method) {
        String name = bean.type().getSimpleName() + "." + method.getName();
        MergedAnnotations annotations = annotationsOf(method);
        checkAdvice(name, method);
        if (annotations.isPresent(Scheduled.class)) {
            found.add(name
                    + ": @Scheduled runs in each replica, and not at all while there is none; if it must run once, "
                    + MOVE);
        }
        if (annotations.isPresent(EventListener.class)) {
            found.add(name + ": @EventListener "
                    + (isOfLifecycle(method, annotations.get(EventListener.class))
                            ? "runs for each replica; if it must run once, " + MOVE
                            : EACH_REPLICA));
        }
    }

    private static boolean isOfLifecycle(Method method, MergedAnnotation<EventListener> listener) {
        return Stream.concat(Stream.of(listener.getClassArray("classes")), Stream.of(method.getParameterTypes()))
                .allMatch(event -> event.getPackageName().matches("org\\.springframework(\\.boot)?\\.context\\.event"));
    }

    /** The annotations that may stand on a class or a method. */
    private void checkAdvice(String name, AnnotatedElement element) {
        namesOn(element, MESSAGE_LISTENER)
                .forEach(it -> found.add(name + ": @" + it
                        + " starts a consumer for each replica, which does not stop with it; " + MOVE
                        + ", and put @SwellDeployment on the method to scale it"));
        if (!propagatesUser) {
            namesOn(element, NEEDS_USER)
                    .forEach(it -> found.add(name + ": @" + it
                            + " sees no user, so it refuses all calls; set swell.spring.propagate.user=true"));
        }
        MergedAnnotations annotations = annotationsOf(element);
        if (isMandatory(annotations.get("org.springframework.transaction.annotation.Transactional"), "propagation")
                || isMandatory(annotations.get("jakarta.transaction.Transactional"), "value")) {
            found.add(name
                    + ": @Transactional(MANDATORY) fails each call, since the caller's transaction does not travel;"
                    + " use REQUIRED, or keep it a plain bean");
        }
        if (annotations.isPresent(Async.class) && !annotations.isPresent(EventListener.class)) {
            found.add(name
                    + ": @Async runs on Spring's executor, without the caller's context, and work that returns void"
                    + " neither counts as load nor delays a shutdown; remove it and return a CompletableFuture");
        }
    }

    private static boolean isMandatory(MergedAnnotation<Annotation> transactional, String attribute) {
        return transactional.isPresent()
                && transactional
                        .getValue(attribute)
                        .map(Object::toString)
                        .orElse("")
                        .equals("MANDATORY");
    }

    private void checkInjection(DependencyDescriptor point) {
        Class<?> type = InjectionPoints.typeOf(point).toClass();
        if (OF_WEB_REQUEST.matcher(type.getName()).matches() || isScopedToWebRequest(type)) {
            found.add(InjectionPoints.nameOf(point) + ": " + type.getSimpleName()
                    + " belongs to the web request, which does not travel; pass its values as arguments");
        }
    }

    private boolean isScopedToWebRequest(Class<?> type) {
        return type != Object.class
                && Stream.of(beans.getBeanNamesForType(type, true, false))
                        .flatMap(name -> Stream.of(name, ScopedProxyUtils.getTargetBeanName(name)))
                        .filter(beans::containsBeanDefinition)
                        .map(name -> beans.getBeanDefinition(name).getScope())
                        .anyMatch(scope -> "request".equals(scope) || "session".equals(scope));
    }

    private static MergedAnnotations annotationsOf(AnnotatedElement element) {
        return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
    }

    private static Set<String> namesOn(AnnotatedElement element, Pattern wanted) {
        Set<String> names = new TreeSet<>();
        annotationsOf(element).stream()
                .filter(annotation ->
                        wanted.matcher(annotation.getType().getName()).matches())
                .forEach(annotation -> names.add(annotation.getRoot().getType().getSimpleName()));
        return names;
    }
}
