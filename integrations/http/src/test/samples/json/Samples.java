package samples;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.LocalDate;
import java.util.List;
import lombok.AccessLevel;
import lombok.Builder;
import lombok.Data;
import lombok.Getter;
import lombok.NonNull;
import lombok.Setter;
import lombok.Value;
import lombok.extern.jackson.Jacksonized;

/** Each method returns its argument. */
public interface Samples {

    @Data
    class Account {
        private String userName;
        private boolean isActive = true;

        @JsonIgnore
        private String session = "secret";

        @Getter(AccessLevel.NONE)
        @Setter(AccessLevel.NONE)
        private String passwordHash = "secret";
    }

    @Value
    class Trip {
        @NonNull String from;
        LocalDate day;
    }

    @Value
    @Builder
    @Jacksonized
    class Page {
        @Builder.Default int size = 20;
        List<String> sortBy;
    }

    default Query query(Query it) { return it; }

    default Account account(Account it) { return it; }

    default Trip trip(Trip it) { return it; }

    default Page page(Page it) { return it; }

    final class Local implements Samples {}
}
