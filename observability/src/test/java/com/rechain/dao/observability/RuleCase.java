package com.rechain.dao.observability;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** An expectation in {@code tests/}: an alert, and the severities with which it fires. */
record RuleCase(String alert, Set<String> firing) {
    private static final Pattern ALERT = Pattern.compile("ALERTS\\{alertname=\"(\\w+)\"");
    private static final Pattern SEVERITY = Pattern.compile("severity=\"(\\w+)\"");

    static List<RuleCase> all() {
        return ModuleFiles.files("tests").stream()
                .flatMap(file -> stream(ModuleFiles.read(file).path("tests")))
                .flatMap(test -> stream(test.path("promql_expr_test")))
                .map(RuleCase::of)
                .toList();
    }

    boolean fires(Rule rule) {
        return alert.equals(rule.name()) && firing.contains(rule.severity());
    }

    boolean isQuiet(Rule rule) {
        return alert.equals(rule.name()) && !firing.contains(rule.severity());
    }

    private static RuleCase of(JsonNode expectation) {
        String alert = first(ALERT, expectation.path("expr").asText());
        Set<String> firing =
                stream(expectation.path("exp_samples"))
                        .map(RuleCase::severity)
                        .collect(Collectors.toUnmodifiableSet());
        return new RuleCase(alert, firing);
    }

    /** Jackson reads an alias such as {@code *page} as its name, which is the severity. */
    private static String severity(JsonNode sample) {
        return sample.isTextual()
                ? sample.asText()
                : first(SEVERITY, sample.path("labels").asText());
    }

    private static String first(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.find()) {
            throw new IllegalArgumentException(pattern + " is missing in " + text);
        }
        return matcher.group(1);
    }

    private static Stream<JsonNode> stream(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }
}
