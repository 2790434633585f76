package io.swell.spring.checks;

import io.swell.spring.beans.DeploymentBean;
import io.swell.spring.beans.InjectionPoints;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.LinkedHashSet;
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
 * Finds the features of Spring that a bean uses and that behave differently in a deployment, each as a sentence with the cure. It
 * refuses those that would give a wrong result, and warns of those that fail a call by themselves.
 * docs/integrate/spring.md has a row for each. Optional libraries are recognized by name.
 */
final class BeanDifferences {

    private static final String MOVE = "move it to a plain bean that calls the deployment";

    private static final String ONCE =
            "; if it must run once, " + MOVE + "; otherwise set @SwellDeployment(perReplicaCallbacks = true)";
    private static final String EACH_REPLICA =
            "runs in each replica of the process that publishes the event, and not at all if it has none";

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
    private final Class<?> type;
    private final ConfigurableListableBeanFactory beans;
    private final boolean propagatesUser;
    private final Set<String> refusals = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** @param type the class of the bean's instances, as far as it is known */
    BeanDifferences(DeploymentBean bean, Class<?> type, ConfigurableListableBeanFactory beans, boolean propagatesUser) {
        this.bean = bean;
        this.type = type;
        this.beans = beans;
        this.propagatesUser = propagatesUser;
        checkClass();
        checkInterfaces();
        Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                .sorted(Comparator.comparing(Method::getName))
                .forEach(this::checkMethod);
        InjectionPoints.of(bean.template(), beans).forEach(this::checkInjection);
    }

    Set<String> refusals() {
        return refusals;
    }

    Set<String> warnings() {
        return warnings;
    }

    private void refuseCallback(String difference) {
        if (!bean.annotation().perReplicaCallbacks()) {
            refusals.add(difference + ONCE);
        }
    }

    private void checkClass() {
        String name = type.getSimpleName();
        checkAdvice(name, type);
        namesOn(type, EXPORTED)
                .forEach(it -> refusals.add(name + ": @" + it + " has no effect on a deployment; " + MOVE));
        MergedAnnotation<Scope> scope = MergedAnnotations.from(bean.source()).get(Scope.class);
        if (scope.isPresent() && !Set.of("", "singleton", "prototype").contains(scope.getString("value"))) {
            refusals.add(name + ": the scope " + scope.getString("value")
                    + " has no effect, since each replica has one instance; remove it");
        }
        if (annotationsOf(type).isPresent("jakarta.annotation.Priority")) {
            warnings.add(
                    name + ": @Priority orders the client, but does not choose it among several beans; use @Primary");
        }
    }

    private void checkInterfaces() {
        for (Class<?> role : ClassUtils.getAllInterfacesForClassAsSet(type)) {
            String name = type.getSimpleName() + ": " + role.getSimpleName();
            if (ApplicationListener.class.isAssignableFrom(role)) {
                refuseCallback(name + " " + EACH_REPLICA);
            } else if (role == ApplicationRunner.class || role == CommandLineRunner.class) {
                refuseCallback(name + " runs for each replica that starts");
            } else if (Ordered.class.isAssignableFrom(role)) {
                refusals.add(name + " does not order the client; use @Order");
            } else if (COLLECTED_BY_TYPE.matcher(role.getName()).matches()
                    && role.getMethods().length > 0
                    && SUPPORTED.stream().noneMatch(it -> it.isAssignableFrom(role))
                    && bean.service().filter(role::isAssignableFrom).isEmpty()) {
                refusals.add(name + " has no effect, since other beans see only the client; " + MOVE);
            }
        }
    }

    private void checkMethod(Method method) {
        String name = type.getSimpleName() + "." + method.getName();
        MergedAnnotations annotations = annotationsOf(method);
        checkAdvice(name, method);
        if (annotations.isPresent(Scheduled.class)) {
            refuseCallback(name + ": @Scheduled runs in each replica, and not at all while there is none");
        }
        if (annotations.isPresent(EventListener.class)) {
            refuseCallback(name + ": @EventListener "
                    + (isOfLifecycle(method, annotations.get(EventListener.class))
                            ? "runs for each replica"
                            : EACH_REPLICA));
        } else if (method.getReturnType() == void.class
                && (annotations.isPresent(Async.class)
                        || annotationsOf(method.getDeclaringClass()).isPresent(Async.class))) {
            refusals.add(name + ": @Async lets the call end before its work, so the replica may stop under it; remove"
                    + " @Async, and return a CompletableFuture");
        }
    }

    private static boolean isOfLifecycle(Method method, MergedAnnotation<EventListener> listener) {
        return Stream.concat(Stream.of(listener.getClassArray("classes")), Stream.of(method.getParameterTypes()))
                .allMatch(event -> event.getPackageName().matches("org\\.springframework(\\.boot)?\\.context\\.event"));
    }

    /** The annotations that may stand on a class or a method. */
    private void checkAdvice(String name, AnnotatedElement element) {
        messageListenersOn(element)
                .forEach(it -> refusals.add(name + ": @" + it
                        + " starts a consumer for each replica, which does not stop with it; " + MOVE
                        + ", and put @SwellDeployment on the method to scale it"));
        if (!propagatesUser) {
            namesOn(element, NEEDS_USER)
                    .forEach(it -> warnings.add(name + ": @" + it
                            + " sees no user, so it refuses all calls; remove swell.spring.propagate.user=false"));
        }
        MergedAnnotations annotations = annotationsOf(element);
        if (isMandatory(annotations.get("org.springframework.transaction.annotation.Transactional"), "propagation")
                || isMandatory(annotations.get("jakarta.transaction.Transactional"), "value")) {
            warnings.add(name
                    + ": @Transactional(MANDATORY) fails each call, since the caller's transaction does not travel;"
                    + " use REQUIRED, or keep it a plain bean");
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
        Class<?> injected = InjectionPoints.typeOf(point).toClass();
        if (OF_WEB_REQUEST.matcher(injected.getName()).matches() || isScopedToWebRequest(injected)) {
            warnings.add(InjectionPoints.nameOf(point) + ": " + injected.getSimpleName()
                    + " belongs to the web request, which does not travel; pass its values as arguments");
        }
    }

    private boolean isScopedToWebRequest(Class<?> injected) {
        return injected != Object.class
                && Stream.of(beans.getBeanNamesForType(injected, true, false))
                        .flatMap(name -> Stream.of(name, ScopedProxyUtils.getTargetBeanName(name)))
                        .filter(beans::containsBeanDefinition)
                        .map(name -> beans.getBeanDefinition(name).getScope())
                        .anyMatch(scope -> "request".equals(scope) || "session".equals(scope));
    }

    private static MergedAnnotations annotationsOf(AnnotatedElement element) {
        return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
    }

    static Set<String> messageListenersOn(AnnotatedElement element) {
        return namesOn(element, MESSAGE_LISTENER);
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
