package io.swell.pekko;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the files of the copy for Pekko 1 into those for Pekko 2. The sources are the same, but one jar cannot serve both, since Pekko 2 has
 * renamed the functional interfaces of its Java API.
 *
 * @param bom the text of Swell's BOM, which has the versions
 */
record PekkoTwo(String bom) {

    /**
     * What this copy lacks. Tests need Pekko's typed test kit, and the command {@code swell} needs {@code pekko-http-spray-json} to run.
     * Neither is to be had in the versions of the BOM. Play is built on Pekko 1.
     */
    private static final List<String> LEFT_OUT =
            List.of("build-support/test-support", "build-support/dist", "tools/cli", "swell", "bench", "examples/play");

    private static final Pattern TEST_DEPENDENCY =
            Pattern.compile("(?s)<dependency>(?:(?!</dependency>).)*?<scope>test</scope>.*?</dependency>");

    /** Pekko 2 binds a class of its own to that serializer, and warns if it is replaced. Without CBOR, Swell still replaces it. */
    private static final Pattern OWN_CBOR = Pattern.compile(".*serializers\\.jackson-cbor = .*\n");

    /** The build compiles against the last HTTP whose parts are all to be had. Applications get that of the BOM. */
    private static final String MAVEN_OPTIONS = "-Dmaven.test.skip\n-Dpekko-http.version=2.0.0\n";

    boolean has(String file) {
        return LEFT_OUT.stream().noneMatch(part -> (file + "/").startsWith(part + "/"));
    }

    String apply(String file, String content) {
        String text =
                content.replaceAll("swell-pekko(?!2)", "swell-pekko2").replace("PEKKO_LINE = 1;", "PEKKO_LINE = 2;");
        if (file.equals(".mvn/maven.config")) {
            return text + MAVEN_OPTIONS;
        } else if (file.endsWith(".conf")) {
            return OWN_CBOR.matcher(text).replaceAll("");
        } else if (!file.matches("(.*/)?pom.*\\.xml")) {
            return text;
        }
        text = withVersion(text, "pekko(?:-newest|-bom|-discovery-tests)?", "pekko2");
        text = withVersion(text, "pekko-http", "pekko2-http");
        text = withVersion(text, "pekko-management", "pekko2-management");
        text = text.replaceAll("<module>(" + String.join("|", LEFT_OUT) + ")</module>", "");
        return file.startsWith("examples/")
                ? text
                : TEST_DEPENDENCY.matcher(text).replaceAll("");
    }

    private String withVersion(String pom, String properties, String source) {
        Matcher version = Pattern.compile("<" + source + "\\.version>([^<]+)<").matcher(bom);
        if (!version.find()) {
            throw new IllegalArgumentException("the BOM lacks the property " + source + ".version");
        }
        return pom.replaceAll("(<" + properties + "\\.version>)1[\\d.]+<", "$1" + version.group(1) + "<");
    }
}
