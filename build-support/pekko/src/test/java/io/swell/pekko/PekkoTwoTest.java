package io.swell.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PekkoTwoTest {

    private final PekkoTwo two = new PekkoTwo("""
            <pekko2.version>2.3.0</pekko2.version>
            <pekko2-http.version>2.2.0</pekko2-http.version>
            <pekko2-management.version>2.1.0</pekko2-management.version>
            """);

    @Test
    void givesArtifactsTheirOwnNamesAndVersions() {
        assertThat(two.apply("build-support/bom/pom.xml", """
                <artifactId>swell-pekko-bom</artifactId>
                <pekko-newest.version>1.7.1</pekko-newest.version>
                <pekko.version>${pekko-newest.version}</pekko.version>
                <pekko-http.version>1.4.2</pekko-http.version>
                """)).isEqualTo("""
                <artifactId>swell-pekko2-bom</artifactId>
                <pekko-newest.version>2.3.0</pekko-newest.version>
                <pekko.version>${pekko-newest.version}</pekko.version>
                <pekko-http.version>2.2.0</pekko-http.version>
                """);
    }

    @Test
    void onlyExamplesKeepWhatTheirTestsNeed() {
        String kept = "<dependency><artifactId>a</artifactId></dependency>";
        String pom = kept + "<dependency><artifactId>b</artifactId><scope>test</scope></dependency>" + kept;

        assertThat(two.apply("shared/pom.xml", pom)).isEqualTo(kept + kept);
        assertThat(two.apply("examples/pdf/pom.xml", pom)).isEqualTo(pom);
    }
}
