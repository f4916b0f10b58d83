package com.rechain.dao.voting.secret.trustee;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The payload of trustees.needed.v1.
 *
 * @param proposalId the vote to decrypt; null during a key ceremony
 */
public record TrusteesNeeded(
        UUID spaceId,
        Task task,
        List<UUID> userIds,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UUID proposalId) {
    public static final String TYPE = "trustees.needed.v1";

    /** The trustees must begin or continue their key ceremony, or open (decrypt) a result. */
    public enum Task {
        BEGIN,
        CONTINUE,
        OPEN
    }
}
