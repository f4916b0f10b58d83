package com.rechain.dao.tally.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.EmptySeats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Counts the cases of elections.json, as the web app does. A result there is the outcome, what
 * decided, the winners, the candidates of a second round, and the empty seats.
 */
class ElectionCasesTest {

    @TestFactory
    Stream<DynamicTest> eachCaseHasItsResult() throws IOException {
        return StrictJson.parse(Files.readString(Path.of("src/test/resources/elections.json")))
                .orElseThrow()
                .valueStream()
                .map(one ->
                        DynamicTest.dynamicTest(
                                one.path("name").asText(),
                                () ->
                                        assertThat(count(one.path("vote")))
                                                .isEqualTo(one.path("result").asText())));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "seats":1   | "withdrawn":[3]  | Only candidates of an election
                    "none":true | "withdrawn":[1]  | Only candidates of an election
                    "seats":1   | "proxyBallots":1 | more than the number of ballots
                    """)
    void whatCannotHaveHappenedIsRefused(String method, String eligible, String message) {
        String file =
                """
                {"choices":["A","B"],"rules":{"system":"approval","method":{%s}},
                 "eligible":{"weight":2,"voters":2,%s},"ballots":[]}
                """;

        assertThatThrownBy(() -> CommandLine.resultOf(file.formatted(method, eligible)))
                .hasMessageContaining(message);
    }

    private static String count(JsonNode vote) throws BadFileException, IOException {
        JsonNode result = StrictJson.parse(CommandLine.resultOf(vote.toString())).orElseThrow();
        return Stream.concat(
                        Stream.of("/outcome", "/decidedBy", "/winners", "/election/secondRound")
                                .map(result::at)
                                .filter(part -> !part.isMissingNode())
                                .map(part -> part.isArray() ? part.toString() : part.asText()),
                        EmptySeats.of(VoteFileFields.rules(vote.path("rules")), result).stream()
                                .map(empty -> empty.seats() + " " + empty.reason()))
                .collect(Collectors.joining(" "));
    }
}
