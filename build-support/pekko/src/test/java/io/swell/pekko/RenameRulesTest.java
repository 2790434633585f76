package io.swell.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RenameRulesTest {

    private final RenameRules rules = new RenameRules(List.of("swell", "swell-node", "swell-page", "swell-bom"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    import akka.actor.typed.*;                 | import org.apache.pekko.actor.typed.*;
                    private akka.actor.@Nullable ActorRef ref; | private org.apache.pekko.actor.@Nullable ActorRef ref;
                    akka.loggers = [akka.event.slf4j.Logger]   | pekko.loggers = [org.apache.pekko.event.slf4j.Logger]
                    akka.jackson.swell-cbor.FAIL_ON_NULL = on  | pekko.jackson.swell-cbor.FAIL_ON_NULL = on
                    -Dakka.cluster.seed-nodes.0=akka://a@b:1   | -Dpekko.cluster.seed-nodes.0=pekko://a@b:1
                    name.startsWith("akka.")                   | name.startsWith("org.apache.pekko.")
                    <logger name="akka" level="$AKKA_LEVEL"/>  | <logger name="org.apache.pekko" level="$PEKKO_LEVEL"/>
                    An Akka cluster needs Akka 2.8.5.          | A Pekko cluster needs Pekko 1.7.
                    com.typesafe.akka:akka-stream_2.13         | org.apache.pekko:pekko-stream_2.13
                    com.typesafe.play:play-akka-http-server    | org.playframework:play-pekko-http-server
                    import play.libs.akka.AkkaGuiceSupport;    | import play.libs.pekko.PekkoGuiceSupport;
                    <artifactId>swell</artifactId>             | <artifactId>swell-pekko</artifactId>
                    add io.swell:swell-page, and `swell-bom`   | add io.swell:swell-pekko-page, and `swell-pekko-bom`
                    cp target/swell-node-*.jar                 | cp target/swell-pekko-node-*.jar
                    """)
    void renamesClassesSettingsArtifactsAndProse(String akka, String pekko) {
        assertThat(rules.apply(akka + "\n")).isEqualTo(pekko + "\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "include \"swell-node.conf\"",
                "swell-state 1",
                "kubectl scale deployment swell-node --replicas 3",
                "spawn(\"swell-page-overview\")",
                "import io.swell.Swell;",
                "Akka and Pekko cannot be mixed",
                "see https://doc.akka.io"
            })
    void keepsNamesThatBothHaveAndLinesAboutBoth(String line) {
        assertThat(rules.apply(line)).isEqualTo(line);
    }
}
