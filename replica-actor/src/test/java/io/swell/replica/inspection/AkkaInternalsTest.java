package io.swell.replica.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.replica.inspection.AkkaInternals.Use;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AkkaInternalsTest {

    @Test
    void thisVersionLacksNothing() {
        assertThat(AkkaInternals.problems()).isEmpty();
    }

    @Test
    void aMissingMemberOrClassIsNamedWithWhatIsLost() {
        assertThat(AkkaInternals.problemsOf(
                        new Use("akka.actor.StashSupport", List.of("$theStash", "$theAttic"), "attics are no load")))
                .containsExactly("This version of Akka lacks akka.actor.StashSupport.theAttic, so attics are no load");
        assertThat(AkkaInternals.problemsOf(new Use("akka.actor.Attic", List.of("size"), "attics are no load")))
                .containsExactly("This version of Akka lacks akka.actor.Attic, so attics are no load");
    }
}
