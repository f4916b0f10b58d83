package com.rechain.dao.voting.overview.summary;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The figures that a list shows of one vote. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record VoteSummary(
        UUID proposalId,
        @Schema(description = "Null if it cannot be found at the moment") @Nullable UUID authorId,
        @Schema(description = "The voting system", examples = "basic") String system,
        @Schema(ref = "VoteState") String state,
        @Schema(description = "Whether you have a ballot; false without an access token")
                boolean voted,
        @Schema(description = "Whether the rules hide the tally at the moment") boolean hidden,
        @Schema(
                        description =
                                "Null before the vote opens, while it is hidden, and if it was canceled")
                @Nullable VoteStanding standing) {
    VoteSummary withBallot() {
        return new VoteSummary(proposalId, authorId, system, state, true, hidden, standing);
    }
}
