package io.swell.spring.json;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

class JsonColumnsTest {

    record Order(@JdbcTypeCode(SqlTypes.JSON) Object address) {}

    record Basket(@JdbcTypeCode(SqlTypes.JSON_ARRAY) List<String> items) {}

    record Customer(@JdbcTypeCode(SqlTypes.VARCHAR) String name, int age) {}

    /** Has JSON-B, and only Swell's Jackson 2. */
    private static final ClassLoader WITH_JSONB = new UnchosenJacksonTest.WithoutJackson() {
        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return name.equals("jakarta.json.bind.Jsonb") && findLoadedClass(name) == null
                    ? empty(name)
                    : super.loadClass(name, resolve);
        }

        private Class<?> empty(String name) {
            byte[] file = ClassFile.of().build(ClassDesc.of(name), _ -> {});
            return defineClass(name, file, 0, file.length);
        }
    };

    @SuppressWarnings("serial")
    private static void start(ClassLoader classes, Map<String, ?> settings, Class<?>... entities) {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.setClassLoader(classes);
            new JsonColumns().initialize(context);
            context.registerBean(
                    PersistenceManagedTypes.class,
                    () -> PersistenceManagedTypes.of(
                            Stream.of(entities).map(Class::getName).toArray(String[]::new)));
            context.refresh();
            LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean() {
                @Override
                public void afterPropertiesSet() {} // starts no Hibernate
            };
            factory.setJpaPropertyMap(settings);
            context.getBeanFactory().initializeBean(factory, "entityManagerFactory");
        }
    }

    @Test
    void columnsWhoseFormatCouldChangeAreRefused() {
        assertThatThrownBy(() -> start(WITH_JSONB, Map.of(), Order.class, Customer.class, Basket.class))
                .hasMessageContainingAll(
                        "Order", "Basket", "Set spring.jpa.properties.hibernate.type.json_format_mapper")
                .hasMessageNotContaining("Customer");
    }

    @Test
    void otherApplicationsStart() {
        assertThatCode(() -> {
                    start(WITH_JSONB, Map.of(), Customer.class);
                    start(WITH_JSONB, Map.of("hibernate.type.json_format_mapper", "jsonb"), Order.class);
                    start(new UnchosenJacksonTest.WithoutJackson(), Map.of(), Order.class);
                })
                .doesNotThrowAnyException();
    }
}
