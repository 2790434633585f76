package io.swell.spring.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

class JsonColumnsTest {

    record Order(@JdbcTypeCode(SqlTypes.JSON) Object address) {}

    record Basket(@JdbcTypeCode(SqlTypes.JSON_ARRAY) List<String> items) {}

    record Customer(@JdbcTypeCode(SqlTypes.VARCHAR) String name, int age) {}

    @Test
    void namesOnlyTheEntitiesWithAJsonColumn() {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.registerBean(
                    PersistenceManagedTypes.class,
                    () -> PersistenceManagedTypes.of(
                            Order.class.getName(), Customer.class.getName(), Basket.class.getName()));
            context.refresh();

            assertThat(JsonColumns.entitiesWithJson(context))
                    .containsExactly(Order.class.getName(), Basket.class.getName());
        }
    }
}
