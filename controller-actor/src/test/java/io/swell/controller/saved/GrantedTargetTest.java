package io.swell.controller.saved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.decision.ScalingOrder.Kind;
import io.swell.shared.protocol.Term;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GrantedTargetTest {

    @Test
    void aTargetSurvivesWritingAndParsing() {
        for (long holder : new long[] {0, 7, -7, Long.MIN_VALUE, Long.MAX_VALUE}) {
            GrantedTarget granted = new GrantedTarget(new Term(3, holder), 12, null);
            assertThat(GrantedTarget.parse(granted.text())).isEqualTo(granted);
        }
        assertThat(new GrantedTarget(new Term(3, -17), 6, null).text()).isEqualTo("3:-17:6");
    }

    @Test
    void aManualOrderSurvivesWritingAndParsing() {
        ScalingOrder scale = new ScalingOrder(Kind.SCALE, 8, 1_900_000_000_000L);
        ScalingOrder pause = new ScalingOrder(Kind.PAUSE, 6, ScalingOrder.UNLIMITED);

        assertThat(new GrantedTarget(new Term(3, -17), 6, scale).text()).isEqualTo("3:-17:6:scale:8:1900000000000");
        for (ScalingOrder order : List.of(scale, pause)) {
            GrantedTarget granted = new GrantedTarget(new Term(3, -17), 6, order);
            assertThat(GrantedTarget.parse(granted.text())).isEqualTo(granted);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "6",
                "3:6",
                "3:1:-6",
                "-3:1:6",
                "3:1:6:9",
                "3:1:six",
                "3:1:6 ",
                "3:1:6:stop:8:9",
                "3:1:6:scale:8"
            })
    void refusesMalformedText(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> GrantedTarget.parse(text))
                .withMessage("saved target must be <number>:<holder>:<target>, and may have an order, was: " + text);
    }
}
