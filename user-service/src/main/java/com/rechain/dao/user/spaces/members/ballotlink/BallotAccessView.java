package com.rechain.dao.user.spaces.members.ballotlink;

import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The response to a ballot link: an access token for one proposal, and its voter. */
@Schema(name = "BallotAccess")
public record BallotAccessView(
        @Schema(description = "Reads this proposal and casts a ballot on it, and nothing else")
                String accessToken,
        @Schema(examples = "Bearer") String tokenType,
        @Schema(examples = "600", description = "Seconds") long expiresIn,
        Voter voter,
        VoterSpace space,
        @Schema(description = "The vote is over: the token reads only the proposal and its result")
                boolean resultOnly) {
    /** The person whom the mail was sent to. */
    @Schema(name = "LinkVoter")
    public record Voter(
            UUID id,
            @Schema(examples = "Ada Lovelace") String displayName,
            @Schema(examples = "en-GB") @Nullable String locale) {}

    /** The space in which the vote or meeting takes place. */
    @Schema(name = "LinkSpace")
    public record VoterSpace(
            @Schema(examples = "Friends of Analytical Engines") String name,
            Visibility visibility) {}

    /** Omits the access token to keep it out of logs. */
    @Override
    public String toString() {
        return "BallotAccessView[" + voter.id() + "]";
    }
}
