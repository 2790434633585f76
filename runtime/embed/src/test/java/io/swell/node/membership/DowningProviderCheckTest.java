package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.cluster.Valid;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class DowningProviderCheckTest {

    private static final String AKKAS = "akka.cluster.sbr.SplitBrainResolverProvider";
    private static final String SWELLS = SwellDowningProvider.class.getName();

    @Test
    void admitsAkkasResolverButNoOtherProviderOrStrategy() {
        DowningProviderCheck check = new DowningProviderCheck();
        String strategy = ", akka.cluster.split-brain-resolver.active-strategy = ";
        Config here = provider(SWELLS + strategy + "keep-majority");
        assertThat(check.check(provider(AKKAS + strategy + "keep-majority"), here))
                .isEqualTo(Valid.getInstance());
        assertThat(check.check(here, provider(AKKAS + strategy + "keep-majority")))
                .isEqualTo(Valid.getInstance());
        assertThat(check.check(provider(AKKAS + strategy + "keep-oldest"), here))
                .isNotEqualTo(Valid.getInstance());
        assertThat(check.check(provider("com.acme.Downing" + strategy + "keep-majority"), here))
                .isNotEqualTo(Valid.getInstance());
    }

    private static Config provider(String value) {
        return ConfigFactory.parseString(DowningProviderCheck.PROVIDER + " = " + value);
    }
}
