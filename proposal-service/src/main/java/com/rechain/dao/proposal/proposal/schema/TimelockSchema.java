package com.rechain.dao.proposal.proposal.schema;

import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** How long actions wait, for the OpenAPI document only. */
@Schema(name = "TimelockWish", nullable = true)
public record TimelockSchema(
        @Schema(
                        minimum = "0",
                        maximum = "31536000",
                        description =
                                "How long the actions wait after the challenge period. The space's minimum applies if it is longer.")
                long delaySeconds,
        @Schema(
                        description =
                                "A published proposal of the same space whose actions must be done before.")
                UUID predecessorId) {
    public static final String REFERENCE = "#/components/schemas/TimelockWish";
}
