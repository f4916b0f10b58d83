package com.rechain.dao.user.spaces.voting.delegation.ranking;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A member who may vote with the weight of others. */
@Schema(name = "Delegate")
public record DelegateView(
        UUID userId,
        @Schema(description = "How many members delegate to this one") long delegators,
        @Schema(
                        implementation = String.class,
                        examples = "250",
                        description =
                                "The weight that they delegate directly: without weight that is passed on, and before"
                                        + " the limit of a proposal")
                String received,
        @Schema(description = "Only in a token space, for delegates and listed holders")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String address,
        @Schema(examples = "300", description = "Own and received weight; only in a token space")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String weight,
        @Schema(description = "The delegate's own words; only in a token space, and not in lists")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String statement) {

    public static DelegateView ofMember(UUID userId, long delegators, String received) {
        return new DelegateView(userId, delegators, received, null, null, null);
    }
}
