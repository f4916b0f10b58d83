package com.rechain.dao.proposal.proposal.lifecycle.token;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.proposal.proposal.lifecycle.kind.MemberWeights;
import com.rechain.dao.proposal.proposal.lifecycle.kind.WeightSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequiredWeightTest {
    @ParameterizedTest
    @CsvSource({"MEMBER, {}, 5", "AUTHOR, {}, 0", "OWNER, {}, 0", "OWNER, null, 5"})
    void aRoleReplacesTheThresholdOnlyInATokenSpace(String role, String token, int least)
            throws JsonProcessingException {
        String facts =
                """
                {"role":"%s","token":%s,"settings":{"settings":{"proposing":{"threshold":"5"}}}}
                """
                        .formatted(role, token);

        PublishingFacts space = new ObjectMapper().readValue(facts, PublishingFacts.class);
        WeightSource tokens = new TokenWeights();
        WeightSource weights = tokens.appliesTo(space) ? tokens : new MemberWeights();

        assertThat(weights.requiredWeight(space)).isEqualTo(least);
    }
}
