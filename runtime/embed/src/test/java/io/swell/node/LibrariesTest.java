package io.swell.node;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class LibrariesTest {

    private static final ActorTestKit KIT = ActorTestKit.create();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void acceptsLibrariesThatWork() {
        assertThatCode(() -> Libraries.requireWorking(KIT.system())).doesNotThrowAnyException();
    }

    @Test
    void refusesOthersWithTheirVersionsAndACureInOneLine() {
        assertThatThrownBy(() -> Libraries.require(KIT.system(), () -> {
                    throw new NoSuchMethodError("isRecord");
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageMatching(
                        "the class path has Akka [.0-9]+, Jackson 2[.0-9]+ and Scala 2\\.13[.0-9]+, with .*")
                .hasMessageContaining("io.swell:swell-bom");
    }
}
