package io.swell.node.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeLoggerTest {

    @Test
    void onlyALostConnectionToANodeThatHasLeftIsNoWarning() {
        String node = "akka://swell@127.0.0.1:2552";
        String lost = "Outbound message stream to [%s] failed. Restarting it. StreamTcpException";
        NodeLogger.DepartedNodes departed = new NodeLogger.DepartedNodes();

        departed.set(node, true);
        assertThat(departed.explain(lost.replace("%s", node))).isTrue();
        assertThat(departed.explain(lost.replace("%s", node + "0"))).isFalse();
        assertThat(departed.explain("[" + node + "] SSLHandshakeException")).isFalse();

        departed.set(node, false);
        assertThat(departed.explain(lost.replace("%s", node)))
                .as("after it has joined again")
                .isFalse();
    }

    @Test
    void onlyTheFirstWarningOfANodeThatCannotJoinIsKept() {
        NodeLogger.DepartedNodes none = new NodeLogger.DepartedNodes();

        assertThat(none.explain("Couldn't join seed nodes after [2] attempts, will try again."))
                .isFalse();
        assertThat(none.explain("Couldn't join seed nodes after [21] attempts, will try again."))
                .isTrue();
    }
}
