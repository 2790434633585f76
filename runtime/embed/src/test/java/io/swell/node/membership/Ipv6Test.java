package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Ipv6Test {

    @ParameterizedTest
    @CsvSource({
        "[fd00:10:0:0:0:0:0:7], fd00:10::7",
        "[FD00:0:0:01:0:0:0:a%eth7], fd00:0:0:1::a",
        "[fd00:0:0:1:1:0:0:1], fd00::1:1:0:0:1",
        "[fd00:0:1:1:1:1:1:1], fd00:0:1:1:1:1:1:1",
        "[0:0:0:0:0:0:0:1], ::1",
        "[fd00::], fd00::",
        "10.0.0.1, 10.0.0.1",
        "shop-1, shop-1"
    })
    void aMembersHostIsSpeltAsKubernetesListsIt(String member, String listed) {
        assertThat(MemberView.hostOf(member + ":25520")).isEqualTo(listed);
    }
}
