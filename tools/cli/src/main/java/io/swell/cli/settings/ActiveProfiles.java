package io.swell.cli.settings;

import io.swell.shared.input.BadInput;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** @param names of the active profiles; a later one takes precedence */
record ActiveProfiles(Set<String> names) {

    static final String CONDITION = "spring.config.activate.on-profile";

    private static final Pattern NAME = Pattern.compile("[^\\s()&|!]+");

    /** A bracket of truth values, or a negated value. Spring lets no bracket mix the two operators. */
    private static final Pattern STEP = Pattern.compile("![01]|\\([01](?:(?:&[01])*+|(?:\\|[01])*+)\\)");

    /** @param chosen replaces {@code spring.profiles.active} */
    static ActiveProfiles of(Placeholders properties, Optional<String> chosen) {
        ActiveProfiles profiles = new ActiveProfiles(new LinkedHashSet<>());
        profiles.add(properties.list("spring.profiles.include"), properties);
        profiles.add(chosen.map(List::of).orElseGet(() -> properties.list("spring.profiles.active")), properties);
        if (profiles.names.isEmpty()) {
            List<String> defaults = properties.list("spring.profiles.default");
            profiles.add(defaults.isEmpty() ? List.of("default") : defaults, properties);
        }
        return profiles;
    }

    private void add(List<String> more, Placeholders properties) {
        for (String name : more) {
            if (name.startsWith("@")) {
                throw BadInput.of("the profile", "is chosen by Maven, so SPRING_PROFILES_ACTIVE must name it", name);
            } else if (names.add(name)) {
                add(properties.list("spring.profiles.group." + name), properties);
            }
        }
    }

    /** Evaluates an expression such as {@code prod & !(eu | us)}, from the inside out. */
    boolean match(String expression) {
        String rest = NAME.matcher("(" + expression + ")")
                .replaceAll(name -> names.contains(name.group()) ? "1" : "0")
                .replaceAll("\\s", "");
        while (rest.length() > 1) {
            String shorter = STEP.matcher(rest).replaceAll(step -> isTrue(step.group()) ? "1" : "0");
            if (shorter.equals(rest)) {
                throw BadInput.of(CONDITION, "must be such as prod & !(eu | us)", expression);
            }
            rest = shorter;
        }
        return rest.equals("1");
    }

    private static boolean isTrue(String step) {
        return step.startsWith("!") ? step.equals("!0") : step.contains("&") ? !step.contains("0") : step.contains("1");
    }
}
