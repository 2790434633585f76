package io.swell.spring.values;

import io.swell.NodeBuilder;
import io.swell.spring.beans.DeploymentBeans;
import io.swell.value.ValueModule;
import io.swell.value.ValueTypes;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.util.ClassUtils;

/** Tells a node how Spring's types and exceptions are sent, for those of Spring's libraries that the application has. */
public final class SpringValues {

    static final boolean HAS_WEB = isPresent("org.springframework.web.ErrorResponse");
    static final boolean HAS_VALIDATION = isPresent("jakarta.validation.ConstraintViolation");
    static final boolean HAS_SECURITY = isPresent("org.springframework.security.access.AccessDeniedException");

    /** Sends the refusal of method security without the expression that led to it. */
    private record Denials() implements ValueModule {
        @Override
        public void register(ValueTypes types) {
            types.convert(
                    AuthorizationDeniedException.class,
                    String.class,
                    denied -> String.valueOf(denied.getMessage()),
                    AuthorizationDeniedException::new);
        }
    }

    private SpringValues() {}

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, SpringValues.class.getClassLoader());
    }

    /** The application's modules come last, so they take precedence. */
    public static void addTo(NodeBuilder node, ConfigurableListableBeanFactory beans, DeploymentBeans deployments) {

        List<Class<?>> own = Stream.concat(
                        deployments.all().stream()
                                .flatMap(bean -> Stream.concat(Stream.of(bean.type()), bean.service().stream())),
                        deployments.calledServices().stream())
                .toList();
        node.values(new BindingForms(own));
        if (isPresent("org.springframework.data.domain.Page")) {
            node.values(new PageForms()).values(new UnknownProperties(beans));
        }
        if (HAS_WEB) {
            node.values(new WebForms());
        }
        if (HAS_SECURITY) {
            node.values(new Denials());
        }
        if (HAS_VALIDATION) {
            node.values(new ViolationForms(own));
        }
        beans.getBeanProvider(ValueModule.class).orderedStream().forEach(node::values);
        node.exceptions(new SpringExceptions());
    }
}
