package com.rechain.dao.voting.box.electorate.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A person in the list of those who may vote. It does not show who has voted. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ListedVoter(
        UUID userId,
        @Schema(ref = "WholeNumber") String ownWeight,
        @Schema(ref = "WholeNumber", description = "What others had delegated at the start")
                String receivedWeight,
        @Schema(
                        description =
                                "True for an invitee who has not joined. Then userId is not that of an account")
                @Nullable Boolean invited,
        @Schema(description = "The name of such an invitee, only for admins and owners")
                @Nullable String name,
        @Schema(description = "The wallet, in a vote of token holders") @Nullable String address) {}
