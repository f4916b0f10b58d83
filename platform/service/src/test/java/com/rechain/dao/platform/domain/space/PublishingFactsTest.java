package com.rechain.dao.platform.domain.space;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishingFactsTest {
    @ParameterizedTest
    @CsvSource({"MEMBER, {}, 5", "AUTHOR, {}, 0", "OWNER, {}, 0", "OWNER, null, 5"})
    void aRoleReplacesTheThresholdOnlyInATokenSpace(String role, String token, int least)
            throws JsonProcessingException {
        String facts =
                """
                {"role":"%s","token":%s,"settings":{"settings":{"proposing":{"threshold":"5"}}}}
                """
                        .formatted(role, token);

        assertThat(new ObjectMapper().readValue(facts, PublishingFacts.class).leastWeight())
                .isEqualTo(least);
    }
}
