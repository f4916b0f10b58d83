package com.rechain.dao.user.spaces.meeting.link;

import com.rechain.dao.user.spaces.members.ballotlink.BallotAccessView;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** What the link to a meeting gives: a token for that meeting, and whose it is. */
@Schema(name = "MeetingAccess")
public record MeetingAccessView(
        @Schema(description = "Takes part in this meeting as a member, and does nothing else")
                String accessToken,
        @Schema(examples = "Bearer") String tokenType,
        @Schema(examples = "600", description = "Seconds") long expiresIn,
        BallotAccessView.Voter voter,
        UUID spaceId,
        BallotAccessView.VoterSpace space,
        @Schema(description = "The meeting is over: the token reads only its agenda and results")
                boolean readOnly) {

    /** Leaves the access token out, so that no log has it. */
    @Override
    public String toString() {
        return "MeetingAccessView[" + voter.id() + "]";
    }
}
