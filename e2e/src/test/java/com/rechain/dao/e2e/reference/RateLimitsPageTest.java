package com.rechain.dao.e2e.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.e2e.released.ProjectFiles;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table in {@code docs/rate-limits.md} has every limit of a caller, with its shipped value. */
class RateLimitsPageTest {
    private static final SettingsPage SETTINGS = SettingsPageTest.PAGE;

    /**
     * Without the aliases, which have MOST in their names, and the platform's own calls of nodes.
     */
    private static final Pattern LIMIT =
            Pattern.compile("(?!.*_MOST_|DAO_CHAINS_).*_PER_(ACCOUNT|ADDRESS|CLIENT|DAY).*");

    private static final List<Row> ROWS =
            ProjectFiles.text(ProjectFiles.ROOT.resolve("docs/rate-limits.md"))
                    .lines()
                    .map(line -> line.replaceAll("[`,]", "").split(" *\\| *", -1))
                    .filter(cells -> cells.length == 7 && cells[3].matches("\\d+"))
                    .map(cells -> new Row(cells[1], cells[3], cells[4], cells[5]))
                    .toList();

    private record Row(String counts, String most, String window, String setBy) {}

    @Test
    void everySettingOfALimitHasARowWithItsDefault() {
        List<String> shipped =
                SETTINGS.variables().stream()
                        .filter(LIMIT.asMatchPredicate())
                        .map(name -> name + " " + defaultOf(name))
                        .toList();

        assertThat(setBy("DAO_"))
                .map(row -> row.setBy() + " " + row.most())
                .hasSameElementsAs(shipped);
    }

    @Test
    void theLimitsOfSignInsHaveTheirWindow() {
        Duration window = Duration.parse(defaultOf("DAO_LOGIN_WINDOW"));

        assertThat(setBy("DAO_LOGIN_"))
                .map(Row::window)
                .containsOnly(window.toMinutes() + " minutes");
    }

    @Test
    void everyRateOfTheFirewallHasARow() {
        JsonNode template =
                ProjectFiles.tree(ProjectFiles.ROOT.resolve("edge/template/edge.template.json"));
        List<String> rates =
                template.findParents("Priority").stream()
                        .filter(rule -> rule.findValue("RateBasedStatement") != null)
                        .map(rule ->
                                "the rule "
                                        + rule.path("Name").asText()
                                        + " "
                                        + rule.findValue("Limit"))
                        .toList();

        assertThat(setBy("the rule"))
                .map(row -> row.setBy() + " " + row.most())
                .containsExactlyInAnyOrderElementsOf(rates);
    }

    @ParameterizedTest
    @CsvSource({
        "wrong codes, user-service, AuthenticatorApps, MAX_FAILURES = %s;",
        "mails with invitations, user-service, InvitationMails, MAX_PER_DAY = %s;",
        "the same invitation, user-service, InvitationService, MIN_RESEND_INTERVAL = Duration.ofMinutes(%2$s);",
        "reminders, notification-service, Reminders, MIN_INTERVAL = Duration.ofHours(%2$s);",
        "running requests, gateway, AccountConcurrencyLimit, MAX_RUNNING = %s;",
        "waiting requests, gateway, AccountConcurrencyLimit, MAX_WAITING = %s;",
        "reports, gateway, BrowserReportLimit, PER_MINUTE = %s;"
    })
    void aFixedLimitIsThatOfTheCode(String counts, String module, String type, String constant) {
        Row row =
                setBy("fixed").stream()
                        .filter(one -> one.counts().startsWith(counts))
                        .findFirst()
                        .orElseThrow();
        String source =
                ProjectFiles.text(
                        ProjectFiles.below(
                                        ProjectFiles.ROOT.resolve(module + "/src/main"),
                                        "/" + type + ".java")
                                .getFirst());

        assertThat(source.replaceAll("(?<=\\d)_", ""))
                .contains(constant.formatted(row.most(), row.window().replaceAll("\\D", "")));
    }

    private static List<Row> setBy(String start) {
        return ROWS.stream().filter(row -> row.setBy().startsWith(start)).toList();
    }

    private static String defaultOf(String variable) {
        return SETTINGS.defaults(variable).replace("`", "");
    }
}
