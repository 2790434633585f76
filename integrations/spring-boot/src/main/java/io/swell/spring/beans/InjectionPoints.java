package io.swell.spring.beans;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.InstanceSupplier;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Lists the parameters and fields that Spring would inject into a bean, without creating it. */
public final class InjectionPoints {

    private static final Set<String> ANNOTATIONS = Set.of(
            Autowired.class.getName(), Value.class.getName(), "jakarta.inject.Inject", "jakarta.annotation.Resource");

    private InjectionPoints() {}

    /** Empty if the bean's class cannot be inspected. Spring reports that if it creates the bean. */
    public static List<DependencyDescriptor> of(String name, ConfigurableListableBeanFactory beans) {
        try {
            Class<?> type = beans.getType(name, false);
            return type == null
                    ? List.of()
                    : of(ClassUtils.getUserClass(type), (RootBeanDefinition) beans.getMergedBeanDefinition(name));
        } catch (RuntimeException | LinkageError _) {
            return List.of();
        }
    }

    private static List<DependencyDescriptor> of(Class<?> type, RootBeanDefinition definition) {
        List<DependencyDescriptor> points = new ArrayList<>();
        Method factory = definition.getResolvedFactoryMethod();
        if (!definition.hasConstructorArgumentValues()) {
            if (factory != null) {
                addParameters(factory, factory.getDeclaringClass(), points);
            } else if (definition.getFactoryMethodName() == null && !hasOwnSupplier(definition)) {
                constructorOf(type).ifPresent(constructor -> addParameters(constructor, type, points));
            }
        }
        ReflectionUtils.doWithFields(
                type,
                field -> {
                    DependencyDescriptor point = new DependencyDescriptor(field, isRequired(field));
                    point.setContainingClass(type);
                    points.add(point);
                },
                field -> !Modifier.isStatic(field.getModifiers()) && isInjected(field));
        Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                .filter(method -> !Modifier.isStatic(method.getModifiers()) && isInjected(method))
                .forEach(method -> addParameters(method, type, points));
        return points;
    }

    /** The suppliers that AOT processing generates inject the constructor as usual. */
    private static boolean hasOwnSupplier(RootBeanDefinition definition) {
        return definition.getInstanceSupplier() != null
                && !(definition.getInstanceSupplier() instanceof InstanceSupplier);
    }

    /** Empty if Spring takes the one without parameters, or chooses by the beans that exist. */
    private static Optional<Constructor<?>> constructorOf(Class<?> type) {
        List<Constructor<?>> all = Stream.of(type.getDeclaredConstructors())
                .filter(constructor -> !constructor.isSynthetic())
                .toList();
        return all.size() == 1
                ? Optional.of(all.getFirst())
                : all.stream()
                        .filter(constructor -> isInjected(constructor) && isRequired(constructor))
                        .findFirst()
                        .or(() -> Optional.ofNullable(BeanUtils.findPrimaryConstructor(type)));
    }

    private static void addParameters(Executable executable, Class<?> type, List<DependencyDescriptor> points) {
        for (int i = 0; i < executable.getParameterCount(); i++) {
            DependencyDescriptor point =
                    new DependencyDescriptor(MethodParameter.forExecutable(executable, i), isRequired(executable));
            point.setContainingClass(type);
            point.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
            points.add(point);
        }
    }

    private static boolean isInjected(AnnotatedElement member) {
        return member.getDeclaredAnnotations().length > 0
                && ANNOTATIONS.stream().anyMatch(MergedAnnotations.from(member)::isPresent);
    }

    private static boolean isRequired(AnnotatedElement member) {
        Autowired autowired = AnnotatedElementUtils.getMergedAnnotation(member, Autowired.class);
        return autowired == null || autowired.required();
    }

    /** The type of the injected bean: for an {@code Optional} or an {@code ObjectProvider}, that of its content. */
    public static ResolvableType typeOf(DependencyDescriptor point) {
        ResolvableType type = point.getResolvableType();
        return type.toClass() == Optional.class || ObjectFactory.class.isAssignableFrom(type.toClass())
                ? type.getGeneric()
                : type;
    }

    /** As in {@code Checkout.stock}. */
    public static String nameOf(DependencyDescriptor point) {
        String name = point.getDependencyName();
        return point.getMember().getDeclaringClass().getSimpleName()
                + (point.getMember() instanceof Method method ? "." + method.getName() : "")
                + (name == null ? "" : point.getField() == null ? "(" + name + ")" : "." + name);
    }
}
