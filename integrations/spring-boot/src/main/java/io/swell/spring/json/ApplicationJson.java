package io.swell.spring.json;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.NodeBuilder;
import io.swell.spring.beans.StartRefused;
import io.swell.spring.settings.SpringSettings;
import jakarta.validation.Validator;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.validation.beanvalidation.OptionalValidatorFactoryBean;

/**
 * Connects the node's JSON to the application's beans. They are looked up when the node first converts JSON, so they may inject clients.
 */
public final class ApplicationJson {

    private ApplicationJson() {}

    /**
     * Always hands over the validator, and the Jackson settings if the application has chosen that.
     *
     * @throws StartRefused if it has chosen that, and has no mapper
     */
    public static void addTo(NodeBuilder node, ListableBeanFactory beans, SpringSettings settings) {
        if (hasBean("jakarta.validation.Validator", beans)) {
            node.json(mapper -> Validation.addTo(mapper, beans));
        }
        if (!settings.usesApplicationJackson()) {
            return;
        }
        if (hasBean("tools.jackson.databind.json.JsonMapper", beans)) {
            Jackson3Settings.warnOfModules(beans);
            node.json(mapper -> Jackson3Settings.copy(beans, mapper));
        } else if (hasBean(ObjectMapper.class.getName(), beans)) {
            node.json(mapper -> Jackson2Settings.copy(beans.getBean(ObjectMapper.class), mapper));
        } else {
            throw new StartRefused(
                    "swell.spring.use-application-jackson is true, but the application has no bean of the type"
                            + " ObjectMapper or JsonMapper; add Spring Boot's starter for JSON");
        }
    }

    private static boolean hasBean(String typeName, ListableBeanFactory beans) {
        ClassLoader classes = ApplicationJson.class.getClassLoader();
        return ClassUtils.isPresent(typeName, classes)
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                                        beans, ClassUtils.resolveClassName(typeName, classes), true, false)
                                .length
                        > 0;
    }

    /** Spring's validator has the application's messages, and constraints that inject beans. Loaded only if the library is there. */
    private static final class Validation {
        static void addTo(ObjectMapper mapper, ListableBeanFactory beans) {
            Validator validator = beans.getBeanProvider(Validator.class).getIfUnique();
            // The optional one exists even without a provider, and then throws at each use.
            if (validator != null && !(validator instanceof OptionalValidatorFactoryBean)) {
                mapper.setConfig(mapper.getDeserializationConfig().withAttribute(Validator.class, validator));
            }
        }
    }
}
