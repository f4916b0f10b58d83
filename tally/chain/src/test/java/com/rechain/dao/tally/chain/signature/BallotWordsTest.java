package com.rechain.dao.tally.chain.signature;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts that a voter signs are those of {@code docs/formats/token.md}. */
class BallotWordsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2                  | Elm
                    []                 | []
                    [1,3]              | ["Oak","Ash"]
                    [2,[],[1,3]]       | ["Elm",[],["Oak","Ash"]]
                    {"1":3,"2":1}      | {"Elm":1,"Oak":3}
                    {"encrypted":"ab"} | ab
                    """)
    void aChoiceHasTheWordsOfItsOptions(String choice, String words) {
        assertThat(ChoiceWords.of(json(choice), List.of("Oak", "Elm", "Ash"))).isEqualTo(words);
    }

    @Test
    void equalOptionsAreNumbered() {
        assertThat(ChoiceWords.of(json("2"), List.of("Oak", "Oak"))).isEqualTo("2. Oak");
    }

    @Test
    void theContentIsThePublicationWithoutItsEndAndSalt() {
        String content =
                """
                {"actionsHash":null,"bodyHash":"b","choices":["A"],"rulesHash":"r","spaceId":"s","startsAt":"t","title":"T"}\
                """;

        assertThat(
                        TypedBallot.contentHash(
                                json(content.replace("{", "{\"salt\":\"1\",\"endsAt\":\"2\","))))
                .isEqualTo(Sha256.hex(content));
    }

    private static JsonNode json(String text) {
        return StrictJson.parse(text).orElseThrow();
    }
}
