package io.swell.shared.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.module.scala.JsonScalaEnumeration;
import io.swell.shared.input.BadInput;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import scala.Enumeration;

class EnumerationJsonTest {

    record Price(Enumeration.Value rounding, int digits) {}

    /** What Scala makes of an {@code object Side extends Enumeration}. */
    @SuppressWarnings("serial")
    public static final class Side$ extends Enumeration {
        public static final Side$ MODULE$ = new Side$();
        final Value left = Value("left");
    }

    static final class OfSide extends TypeReference<Side$> {}

    record Move(@JsonScalaEnumeration(OfSide.class) Enumeration.Value side) {}

    private static final AtomicBoolean HAS_RUN = new AtomicBoolean();

    /** What Scala makes of an {@code object Job} with a body. */
    public static final class Job$ {
        public static final Job$ MODULE$ = new Job$();

        static {
            HAS_RUN.set(true);
        }
    }

    private static final ActorTestKit KIT = ActorTestKit.create();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private static Object read(String enumClass) throws Exception {
        String request =
                "{\"rounding\":{\"enumClass\":\"%s\",\"value\":\"HALF_UP\"},\"digits\":2}".formatted(enumClass);
        return PayloadJson.get(KIT.system()).strict().read(request, Price.class);
    }

    @Test
    void aCallerNamesAnEnumeration() throws Exception {
        assertThat(read("scala.math.BigDecimal$RoundingMode")).hasToString("Price[rounding=HALF_UP, digits=2]");
    }

    @Test
    void anAnnotatedFieldTakesOnlyTheName() throws Exception {
        assertThat(PayloadJson.get(KIT.system()).strict().read("{\"side\":\"left\"}", Move.class))
                .isEqualTo(new Move(Side$.MODULE$.left));
    }

    @Test
    void aCallerCannotRunTheBodyOfAnotherObject() {
        Throwable refusal = catchThrowable(() -> read(getClass().getName() + "$Job"));

        assertThat(HAS_RUN).isFalse();
        assertThat(refusal).isInstanceOf(BadInput.class).hasMessageStartingWith("request.rounding must be");
    }
}
