package shop;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.time.Duration;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.PropertyNamingStrategies.KebabCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/** A JSON column whose text shows which Jackson Hibernate has chosen. */
@RestController
public class Ledger {

    @JsonNaming(KebabCaseStrategy.class)
    public record Terms(Duration dueAfter) {}

    @Entity(name = "Invoice")
    public static class Invoice {
        @Id
        long id;

        @JdbcTypeCode(SqlTypes.JSON)
        Terms terms = new Terms(Duration.ofDays(14));
    }

    private final EntityManager database;

    Ledger(EntityManager database) {
        this.database = database;
    }

    @PostMapping("/invoice")
    @Transactional
    public String writeAndRead() {
        database.persist(new Invoice());
        Object text = database.createNativeQuery("select cast(terms as varchar) from invoice").getSingleResult();
        database.clear();
        return text + " " + database.find(Invoice.class, 0L).terms;
    }
}
