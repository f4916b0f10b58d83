package com.rechain.dao.user.spaces.voting.delegation;

import static com.rechain.dao.user.support.DelegatingMembers.body;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.runtime.json.StrictJson;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validation;
import jakarta.validation.ValidatorFactory;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The constraints on the body of a request to delegate. */
class PutDelegationsRequestTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @AutoClose
    private static final ValidatorFactory VALIDATION = Validation.buildDefaultValidatorFactory();

    @BeforeAll
    static void parseAsTheServiceDoes() {
        new StrictJson().customize(JSON);
    }

    @Test
    void theWholeWeightCanBeSplitForATopic() throws JsonProcessingException {
        String body =
                """
                {"scope":{"kind":"TOPIC","topic":"treasury"},
                 "delegates":[{"delegateId":"BEN","basisPoints":6000},{"delegateId":"CAY","basisPoints":4000}]}
                """;

        assertThat(violations(body)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"scope\":{\"kind\":\"SPACE\"}}",
                "{\"scope\":{\"kind\":\"TOPIC\"},\"delegates\":[]}",
                "{\"scope\":{\"kind\":\"TOPIC\",\"topic\":\" \"},\"delegates\":[]}",
                "{\"scope\":{\"kind\":\"SPACE\",\"topic\":\"x\"},\"delegates\":[]}",
                "{\"scope\":{\"kind\":\"PROPOSAL\"},\"delegates\":[]}",
                "{\"scope\":{\"kind\":\"SPACE\"},\"delegates\":[null]}",
                "{\"scope\":{\"kind\":\"SPACE\"},\"delegates\":[{}]}",
                "{\"scope\":{\"kind\":\"SPACE\"},\"delegates\":[{\"delegateId\":\"BEN\",\"basisPoints\":0}]}",
                "{\"scope\":{\"kind\":\"SPACE\"},\"delegates\":[{\"delegateId\":\"BEN\",\"basisPoints\":10001}]}",
                "{\"scope\":{\"kind\":\"SPACE\"},\"delegates\":[{\"delegateId\":\"BEN\",\"basisPoints\":6000},{\"delegateId\":\"CAY\",\"basisPoints\":4001}]}",
                "{\"scope\":{\"kind\":\"SPACE\"},\"delegates\":[{\"delegateId\":\"BEN\",\"basisPoints\":1},{\"delegateId\":\"BEN\",\"basisPoints\":1}]}",
                // In lower case it has twice as many characters.
                "{\"scope\":{\"kind\":\"TOPIC\",\"topic\":\"\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\u0130\"},\"delegates\":[]}"
            })
    void invalidDelegationsAreRefused(String body) throws JsonProcessingException {
        assertThat(violations(body)).isNotEmpty();
    }

    private static Set<ConstraintViolation<PutDelegationsRequest>> violations(String template)
            throws JsonProcessingException {
        String body =
                template.replace("BEN", UUID.randomUUID().toString())
                        .replace("CAY", UUID.randomUUID().toString());
        return VALIDATION
                .getValidator()
                .validate(JSON.readValue(body, PutDelegationsRequest.class));
    }
}
