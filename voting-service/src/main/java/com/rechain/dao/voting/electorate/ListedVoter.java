package com.rechain.dao.voting.electorate;

import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A person in the list of those who may vote. It does not show who has voted. */
public record ListedVoter(
        UUID userId,
        @Schema(ref = "WholeNumber") String ownWeight,
        @Schema(ref = "WholeNumber", description = "What others had delegated at the start")
                String receivedWeight) {}
