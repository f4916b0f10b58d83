package com.rechain.dao.tally.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.StrictJson;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Vote files with a quorum of those who are present or represented, and with invitees. */
class RepresentedTest {
    private static final String VOTE =
            """
            {"choices":["For","Against"],
             "rules":{"system":"%s",%s"quorum":{"base":"%s","comparison":"GE","numerator":"3","denominator":"4"}},
             "eligible":{"weight":"1731","voters":"4","represented":"%d"},
             "ballots":[{"choice":1,"weight":"1725"},{"choice":1,"weight":"5"}]}
            """;

    @ParameterizedTest
    @CsvSource({
        "basic, PRESENT_OR_REPRESENTED, 1, SUCCEEDED",
        "basic, PRESENT_OR_REPRESENTED, 0, NO_QUORUM",
        "single-choice, PRESENT_OR_REPRESENTED, 1, SUCCEEDED",
        "basic, TURNOUT, 1, NO_QUORUM"
    })
    void onlyItsOwnQuorumCountsTheRepresented(
            String system, String base, int represented, String outcome)
            throws BadFileException, IOException {
        JsonNode result = count(VOTE.formatted(system, "", base, represented));

        assertThat(result.path("outcome").asText()).isEqualTo(outcome);
        assertThat(result.path("eligible").has("represented")).isEqualTo(!base.equals("TURNOUT"));
    }

    @Test
    void aVoterWithABallotCannotBeRepresented() {
        assertThatThrownBy(() -> count(VOTE.formatted("basic", "", "PRESENT_OR_REPRESENTED", 3)))
                .hasMessageContaining(
                        "3 is more than the number of voters without a ballot, which is 2.");
    }

    @Test
    void inviteesChangeTheHashOfTheRulesOnlyIfTheyCount() throws BadFileException, IOException {
        String usual = rulesHash("");

        assertThat(rulesHash("\"inviteesEligible\":false,")).isEqualTo(usual);
        assertThat(rulesHash("\"inviteesEligible\":true,")).isNotEqualTo(usual);
    }

    @Test
    void theFileOfAMeetingHasItsAttendanceAndItsUrn() throws BadFileException, IOException {
        String bare = VOTE.formatted("basic", "", "PRESENT", 0);
        String file =
                bare.replace(
                        "\"represented\":\"0\"}",
                        "\"present\":{\"voters\":4,\"weight\":1731}},\"urn\":{\"totals\":[0,1],\"blank\":0,\"weight\":1,\"ballots\":1}");

        assertThat(count(file).findValuesAsText("score")).containsExactly("1730", "1");
        assertThat(count(file).at("/quorum/measured").asText()).isEqualTo("4");
        assertThatThrownBy(() -> count(bare)).hasMessageContaining("The rules count those present");
        assertThatThrownBy(() -> count(file.replace("[0,1]", "[1,1]")))
                .hasMessageContaining("The totals add up to 2");
        assertThatThrownBy(() -> count(file.replace(":1731", ":1730")))
                .hasMessageContaining("at least those with a ballot");
    }

    private static String rulesHash(String more) throws BadFileException, IOException {
        return count(VOTE.formatted("basic", more, "TURNOUT", 0)).path("rulesHash").asText();
    }

    private static JsonNode count(String file) throws BadFileException, IOException {
        return StrictJson.parse(CommandLine.resultOf(file)).orElseThrow();
    }
}
