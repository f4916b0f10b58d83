package com.rechain.dao.voting.counting.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.voting.support.ApiSchemas;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExampleVoteTest {
    @ParameterizedTest
    @EnumSource
    void everySystemShowsABallotAndAResultThatSucceeded(SystemName system) {
        ExampleVote vote = ExampleVote.of(system);

        JsonNode result = StrictJson.parse(vote.document()).orElseThrow();

        assertThat(result.path("system").asText()).isEqualTo(system.code());
        assertThat(result.path("outcome").asText()).isEqualTo("SUCCEEDED");
        ApiSchemas.assertFits("ResultDocument", result);
        ApiSchemas.assertFits("Choice", vote.choice());
    }
}
