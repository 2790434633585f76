package io.swell.shared.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.swell.shared.input.BadInput;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeclaredJsonTest {

    sealed interface Command {
        sealed interface OfDraft extends Command {
            record Delete(long id) implements OfDraft {}
        }

        sealed interface OfAccount extends Command {
            record Delete(long id) implements OfAccount {}

            record Resize(byte percent) implements OfAccount {}
        }
    }

    sealed interface Result<T> {
        record Ok<T>(T value) implements Result<T> {}
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Numbers(
            byte small,
            List<Byte> bytes,
            Map<Byte, String> keys,
            short medium,
            int whole,
            float single,
            float[] singles,
            double wide,
            Command command) {}

    record Declared(Result<Command> result, Optional<List<Result<Command>>> nested) {}

    private static final ActorTestKit KIT = ActorTestKit.create();

    private final PayloadJson json = PayloadJson.get(KIT.system());

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'small': 128",
                "'small': '200'",
                "'small': -129",
                "'bytes': [1, 255]",
                "'keys': {'200': ''}",
                "'medium': 40000",
                "'whole': 3000000000",
                "'single': 1e39",
                "'single': 1e-50",
                "'singles': [1, -1e39]",
                "'wide': 1e309",
                "'command': {'percent': 200, '@type': 'Resize'}"
            })
    void aNumberThatDoesNotFitIsRefusedWithItsField(String field) {
        assertThatThrownBy(() -> json.read("{" + field.replace('\'', '"') + "}", Numbers.class))
                .isInstanceOf(BadInput.class)
                .hasMessageStartingWith("request." + field.split("'", -1)[1]);
    }

    @Test
    void numbersAtTheLimitsAreRead() {
        Numbers read = (Numbers) json.read("""
                {"small": -128, "bytes": [127, -1, 0], "single": 3.4e38, "singles": [0.0, 0e5, 0.1, 2], "wide": "Infinity"}""", Numbers.class);

        assertThat(read.small()).isEqualTo(Byte.MIN_VALUE);
        assertThat(read.bytes()).containsExactly((byte) 127, (byte) -1, (byte) 0);
        assertThat(read.single()).isEqualTo(3.4e38f);
        assertThat(read.singles()).containsExactly(0, 0, 0.1f, 2);
        assertThat(read.wide()).isInfinite();
    }

    @Test
    void classesOfOneSimpleNameNeedTheNameOfTheirEnclosingType() {
        assertThat(json.read("{\"@type\": \"OfDraft.Delete\", \"id\": 7}", Command.class))
                .isEqualTo(new Command.OfDraft.Delete(7));
        assertThatThrownBy(() -> json.read("{\"@type\": \"Delete\", \"id\": 7}", Command.class))
                .hasMessageContaining("one of OfAccount.Delete, OfDraft.Delete, Resize");
    }

    @Test
    void typeArgumentsAreKeptAtAnyDepth() throws Exception {
        Result<Command> result = new Result.Ok<>(new Command.OfAccount.Delete(7));
        String text = "{\"@type\":\"Ok\",\"value\":{\"@type\":\"OfAccount.Delete\",\"id\":7}}";

        assertThat(json.write(result, typeOf(0))).isEqualTo(text);
        assertThat(json.read(text, typeOf(0))).isEqualTo(result);
        assertThat(json.write(Optional.of(List.of(result)), typeOf(1))).isEqualTo("[" + text + "]");
        assertThat(json.write(Optional.empty(), typeOf(1))).isEqualTo("null");
    }

    private static Type typeOf(int component) {
        return Declared.class.getRecordComponents()[component].getGenericType();
    }
}
