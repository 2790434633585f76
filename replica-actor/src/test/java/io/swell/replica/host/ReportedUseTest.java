package io.swell.replica.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.testsupport.Shares;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class ReportedUseTest {

    private static int messagesInTenMinutes(IntFunction<HostUse> bySecond) {
        ReportedUse use = new ReportedUse();
        int messages = 0;
        for (int second = 0; second < 600; second++) {
            if (use.observe(bySecond.apply(second))) {
                assertThat(use.tell()).contains(bySecond.apply(second));
                messages++;
            }
        }
        return messages;
    }

    @Test
    void aSteadyUseIsToldOnceAMinuteAndAChangingOneMoreOften() {
        assertThat(messagesInTenMinutes(second -> new HostUse(2, 1, false, second, 900, List.of())))
                .isEqualTo(10);
        assertThat(messagesInTenMinutes(second -> new HostUse(2, second / 30 % 2, false, 1, 900, List.of())))
                .isEqualTo(20);
    }

    @Test
    void theTimeOfAnActorWithAWindowIsToldEveryThreeSeconds() {
        HostUse.Share share = Shares.withoutCalls(new DeploymentId("tax"), 1, 0.1, false, 0)
                .withActor(new ActorUse(ActorUse.Kind.UNKNOWN, 0, 0, true));

        assertThat(messagesInTenMinutes(second -> new HostUse(2, 1, false, 1, 900, List.of(share))))
                .isEqualTo(200);
    }

    @Test
    void usedUpProcessorsAreToldAtOnce() {
        ReportedUse use = new ReportedUse();
        use.observe(new HostUse(2, 2, false, 1, 900, List.of()));
        use.tell();

        assertThat(use.observe(new HostUse(2, 2, true, 1, 900, List.of()))).isTrue();
    }
}
