package com.rechain.dao.platform.domain.token;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Why user-service has not finished reading an ERC-20 token's balances for a vote. */
public enum WaitingFor {
    /** The block is not final yet. */
    FINALITY,
    /** The holders are being found or read. */
    HOLDERS,
    /** The blockchain nodes fail, or their answers are inconsistent. */
    NODES;

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The reason that an error's body names; empty for other errors, such as a proxy's page. */
    static Optional<WaitingFor> inProblem(@Nullable String body) {
        try {
            String named = JSON.readTree(body == null ? "" : body).path("waitingFor").asText();
            return Stream.of(values()).filter(one -> one.name().equals(named)).findFirst();
        } catch (JsonProcessingException _) {
            return Optional.empty();
        }
    }
}
