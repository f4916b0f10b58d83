package com.rechain.dao.user.spaces.meeting.link;

import com.rechain.dao.user.spaces.members.ballotlink.BallotAccessView;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The response to a meeting link: an access token for that meeting, and its member. */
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

    /** Omits the access token to keep it out of logs. */
    @Override
    public String toString() {
        return "MeetingAccessView[" + voter.id() + "]";
    }
}
