package io.swell.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class CpuRequestTest {

    private static final String PODS = """
            {"items": [
              {"status": {"phase": "Failed", "podIP": "127.0.0.1"}},
              {"status": {"phase": "Running", "podIP": "127.0.0.1"}, "spec": {"containers": [
                {"name": "proxy", "resources": {"requests": {"cpu": "2"}}},
                {"name": "shop", "env": [{"name": "SWELL_KUBERNETES_PODS"}], "resources": {"requests": {"cpu": "500m"}}}]}},
              {"status": {"phase": "Running", "podIP": "::1"},
               "spec": {"resources": {"requests": {"cpu": "3"}}, "containers": [{"name": "shop"}]}},
              {"status": {"phase": "Running", "podIP": "127.0.0.2"}, "spec": {"containers": [{"name": "shop"}]}}]}
            """;

    private static double request(String host, String container) throws IOException {
        return CpuRequest.of(new ObjectMapper().readTree(PODS), host, container);
    }

    @Test
    void takesTheNodesContainerOrElseTheWholePod() throws IOException {
        assertThat(request("127.0.0.1", "")).isEqualTo(0.5);
        assertThat(request("127.0.0.1", "proxy")).isEqualTo(2);
        assertThat(request("[0:0:0:0:0:0:0:1]", "")).isEqualTo(3);
        assertThat(request("127.0.0.2", "")).isZero();
    }

    @Test
    void aPodThatIsNotListedYetIsNotOneWithoutARequest() {
        assertThatIllegalStateException().isThrownBy(() -> request("127.0.0.3", ""));
    }
}
