package io.swell.testkit.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.swell.replica.factory.ActorProtocol;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.testsupport.CompiledSamples;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With classes from the compilers of Scala 2.13 and 3. */
class ScalaValuesTest {

    record Ticket(String title) {}

    private final TwoSystems systems = new TwoSystems();

    /** Each test has its own, since both compilers give their classes the same names. */
    @AfterEach
    void stop() {
        systems.stop();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void valuesArriveWithTheirClassesAndOrder(int version) throws Exception {
        assertWhole(Sample.ofScala("Whole", version));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void repliesInTheCompanionOfAProtocolAreKnown(int version) {
        CompiledSamples samples = CompiledSamples.of("scala", version);
        ActorTestKit kit = ActorTestKit.create();
        try {
            PayloadFormat format = PayloadFormat.get(kit.system());

            ActorProtocol.declare(samples.load("samples.Till$Order"), format);

            assertThat(List.of("Paid", "Declined$", "Receipts$Printed"))
                    .allMatch(name -> format.codecs().classes().find("samples.Till$" + name) != null);
        } finally {
            kit.shutdownTestKit();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aTransientFieldKeepsAMessageAtHomeUnlessItIsLazy(int version) {
        assertThat(Sample.ofScala("LazyValues", version)).allSatisfy(it -> systems.writer.encodeWhole(it.value()));
        assertThat(Sample.ofScala("TransientValues", version))
                .allSatisfy(it -> assertThatThrownBy(() -> systems.writer.encodeWhole(it.value()))
                        .hasMessageContaining("coupon is transient"));
    }

    @Test
    void enumsOfScala3Arrive() throws Exception {
        assertWhole(Sample.ofScala("Enums", 3));
    }

    private static Class<?> unspecialized(Class<?> type) {
        return type.getName().endsWith("$sp") ? type.getSuperclass() : type;
    }

    private void assertWhole(List<Sample> samples) {
        assertThat(samples)
                .allSatisfy(it -> assertThat(systems.send(it))
                        .isEqualTo(it.value())
                        .isInstanceOf(unspecialized(it.value().getClass()))
                        .hasToString(it.value().toString()));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void viewsKeepTheirOrder(int version) throws Exception {
        assertThat(Sample.ofScala("Views", version))
                .allSatisfy(it -> assertThat(((scala.collection.Iterable<?>) systems.send(it)).mkString(","))
                        .isEqualTo(((scala.collection.Iterable<?>) it.value()).mkString(",")));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void collectionsWithFunctionsAreRefused(int version) throws Exception {
        assertThat(Sample.ofScala("Refused", version))
                .allSatisfy(it -> assertThatThrownBy(() -> systems.send(it))
                        .hasMessageStartingWith(it.name())
                        .hasMessageContaining("cannot be sent"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aChangedTypeArgumentIsRefused(int version) throws Exception {
        Iterator<Sample> others = Sample.ofScala("Instants", version).iterator();
        assertThat(Sample.ofScala("LocalTimes", version))
                .allSatisfy(it -> assertThatThrownBy(
                                () -> systems.send(it, others.next().type()))
                        .hasMessageContainingAll("box.field", "does not fit"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void missingFieldsGetTheirDefaultsOrAreEmpty(int version) throws Exception {
        assertThat(systems.sendAs(
                        new Ticket("leak"), CompiledSamples.of("scala", version).load("samples.Ticket")))
                .hasToString("LEAK None List() TreeMap() 3");
    }
}
