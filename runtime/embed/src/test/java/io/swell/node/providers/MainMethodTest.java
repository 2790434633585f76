package io.swell.node.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MainMethodTest {

    private static final List<String> RAN = new ArrayList<>();

    static class Usual {
        public static void main(String[] arguments) {
            RAN.add("usual " + List.of(arguments));
        }
    }

    static class Compact {
        void main() {
            RAN.add("compact " + getClass().getSimpleName());
        }
    }

    static class Heir extends Compact {}

    static class Both {
        public static void main() {
            RAN.add("without arguments");
        }

        void main(String[] arguments) {
            RAN.add("with " + List.of(arguments));
        }
    }

    @Test
    void runsEachFormThatJavaStarts() throws ReflectiveOperationException {
        for (Class<?> program : List.of(Usual.class, Compact.class, Heir.class, Both.class)) {
            MainMethod.run(program, List.of("a", "b"));
        }

        assertThat(RAN).containsExactly("usual [a, b]", "compact Compact", "compact Heir", "with [a, b]");
    }

    @Test
    void namesAClassWithoutOne() {
        assertThatThrownBy(() -> MainMethod.run(String.class, List.of()))
                .hasMessage("java.lang.String has no main method");
    }
}
