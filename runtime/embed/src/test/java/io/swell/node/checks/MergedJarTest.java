package io.swell.node.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class MergedJarTest {

    @Test
    void theCureIsNamedWhicheverFileHasStayed() throws IOException {
        ClassLoader whole = getClass().getClassLoader();
        assertThat(MergedJar.problemOf(whole)).isEmpty();

        List<URL> files = Collections.list(whole.getResources("reference.conf"));
        assertThat(files).hasSizeGreaterThan(5).allSatisfy(file -> {
            URL library =
                    URI.create(file.toString().replace("reference.conf", "")).toURL();
            try (URLClassLoader merged = new URLClassLoader(new URL[] {library}, null)) {
                assertThat(MergedJar.problemOf(merged).orElseThrow()).contains("append");
            }
        });
    }
}
