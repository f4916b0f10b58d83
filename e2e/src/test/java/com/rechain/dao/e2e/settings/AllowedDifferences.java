package com.rechain.dao.e2e.settings;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The settings in which a platform under test may differ from the shipped ones. */
public final class AllowedDifferences {
    private static final String FILE = "allowed-differences.txt";
    private static final Set<String> JVM_OPTIONS =
            Set.of("JAVA_TOOL_OPTIONS", "JAVA_OPTS_APPEND", "DAO_JAVA_OPTS");

    private AllowedDifferences() {}

    /** Fails if the environment variables of a test differ from the shipped ones in another way. */
    public static void require(Map<String, String> shipped, Map<String, String> tested) {
        Map<String, String> before = settings(shipped);
        Map<String, String> after = settings(tested);
        Set<String> allowed = SettingsList.read(FILE).keySet();
        List<String> others =
                Stream.concat(before.keySet().stream(), after.keySet().stream())
                        .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                        .filter(name -> allowed.stream().noneMatch(one -> matches(one, name)))
                        .distinct()
                        .sorted()
                        .toList();
        if (!others.isEmpty()) {
            throw new AssertionError(
                    "The platform under test differs from the shipped one in %s. Ship the setting, or give the reason in %s."
                            .formatted(String.join(", ", others), SettingsList.FOLDER + FILE));
        }
    }

    private static boolean matches(String allowed, String name) {
        return allowed.endsWith("*")
                ? name.startsWith(allowed.substring(0, allowed.length() - 1))
                : name.equals(allowed);
    }

    /** The variables, with each option of the JVM as a setting of its own. */
    private static Map<String, String> settings(Map<String, String> variables) {
        Map<String, String> settings = new HashMap<>(variables);
        for (String variable : JVM_OPTIONS) {
            String options = Objects.requireNonNullElse(settings.remove(variable), "");
            Stream.of(options.split("\\s+"))
                    .filter(option -> !option.isEmpty())
                    .forEach(option -> settings.put(name(option), option));
        }
        return settings;
    }

    /** A system property has the name of the variable that would set it. */
    private static String name(String option) {
        String name = option.replaceFirst("=.*", "");
        return name.startsWith("-D")
                ? name.substring(2).toUpperCase(Locale.ROOT).replaceAll("\\W", "_")
                : name;
    }
}
