package io.swell.pekko;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns text that was written for Akka into the same for Pekko. A line that names Pekko already stays as it is. */
final class RenameRules {

    private record Rule(Pattern from, String to) {
        Rule(String from, String to) {
            this(Pattern.compile(from), to);
        }
    }

    private static final Pattern AFFECTED = Pattern.compile("(?i)akka|swell|jackson|<version>");

    /** Links and Akka's issue tracker have no counterpart. */
    private static final Pattern KEPT = Pattern.compile("(?i)pekko|akka-core|https?://\\S*akka|adr/\\d+-akka");

    private final List<Rule> rules;

    /**
     * Rules for these artifacts.
     *
     * @param artifacts Swell's, such as {@code swell-page}
     */
    RenameRules(Collection<String> artifacts) {
        String parts = artifacts.stream()
                .filter(artifact -> artifact.startsWith("swell-") && !artifact.startsWith("swell-pekko"))
                .map(artifact -> artifact.substring("swell-".length()))
                .collect(Collectors.joining("|"));
        rules = List.of(
                // Swell's artifacts, jars, archive and image. swell-node is also a file and a name in Kubernetes.
                new Rule("(<artifactId>|io\\.swell[:/]|<image>|<finalName>)swell\\b", "$1swell-pekko"),
                new Rule("\\bswell-(" + parts + ")(?=-[*\\d])", "swell-pekko-$1"),
                new Rule("\\bswell-(?!node)(" + parts + ")(?![-\\w])", "swell-pekko-$1"),
                new Rule("\\bswell-(?=\\$\\{project\\.version}|VERSION|image\\.tar)", "swell-pekko-"),
                // Libraries. build-support/bom/pom.xml has the versions of both.
                new Rule("<exclude>com\\..*akka.*,\\)</exclude>", ""), // limits that Akka's licence sets
                new Rule("com\\.typesafe\\.akka|com\\.lightbend\\.akka\\.(management|discovery)", "org.apache.pekko"),
                new Rule("<(akka[-a-z]*\\.version)>.*</\\1>", ""),
                new Rule("\\bAkka 2\\.8(\\.\\d+)?", "Pekko 1.7"),
                new Rule("(?<=Jackson |<version>)2\\.13\\.5", "2.19.2"), // the oldest Jackson that each of them brings
                new Rule("com\\.typesafe\\.play", "org.playframework"),
                new Rule("\\bplay\\.libs\\.akka", "play.libs.pekko"),
                // Classes, packages and loggers. Settings have no capital letter, or a hyphen before it.
                new Rule("\\bakka(?=(\\.[a-z][a-z0-9]*)*\\.@?[A-Z]|\\.\\.|\\.\")", "org.apache.pekko"),
                new Rule("(^import (static )?|logger (name=\")?)akka\\b", "$1org.apache.pekko"),
                // Settings, addresses, names in code, and prose.
                new Rule("\\b([Aa])n Akka", "$1 Pekko"),
                new Rule("akka", "pekko"),
                new Rule("Akka", "Pekko"),
                new Rule("AKKA", "PEKKO"));
    }

    String apply(String text) {
        StringBuilder renamed = new StringBuilder();
        for (String line : text.split("(?<=\n)", -1)) {
            if (AFFECTED.matcher(line).find() && !KEPT.matcher(line).find()) {
                for (Rule rule : rules) {
                    line = rule.from().matcher(line).replaceAll(rule.to());
                }
            }
            renamed.append(line);
        }
        return renamed.toString();
    }
}
