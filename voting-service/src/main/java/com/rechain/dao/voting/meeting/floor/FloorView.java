package com.rechain.dao.voting.meeting.floor;

import com.rechain.dao.voting.meeting.register.FloorAttendance;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The live state of a meeting. It is the same for all readers, and never has a running tally.
 *
 * @param journal the number of entries in the attendance log
 * @param marks change counters, one per bucket of members, so that only affected clients reload
 */
@Schema(name = "Floor")
public record FloorView(
        UUID meetingId,
        @Schema(description = "Count down to a vote's end from this time") Instant serverTime,
        @Schema(enumeration = {"NOTICED", "ENDED", "FINISHED", "CANCELED"}) String state,
        @Schema(description = "The meeting's version") long version,
        @Schema(description = "Read the meeting's texts again when this has grown")
                long textVersion,
        @Schema(description = "Whether members can check themselves in now") boolean canJoin,
        @Schema(description = "The current item") @Nullable UUID itemId,
        @Schema(description = "That item, or the amendment of it that is before the meeting")
                @Nullable UUID subjectId,
        @Schema(description = "The last vote on that subject") @Nullable FloorVote vote,
        @Schema(description = "All votes, in the order of their opening")
                List<FloorVoteState> votes,
        @Schema(
                        description =
                                "Null for a postal meeting, and while the members cannot be looked up")
                @Nullable FloorAttendance attendance,
        @Schema(description = "Grows with each change of attendance or proxies") int journal,
        @Schema(
                        description =
                                "For each group of members, the value of journal at its last change. /me names the caller's group")
                List<Integer> marks,
        @Schema(description = "The entries at the desk that wait for a second officer")
                int waiting) {

    /** A copy with another server time. */
    public FloorView at(Instant time) {
        return new FloorView(
                meetingId,
                time,
                state,
                version,
                textVersion,
                canJoin,
                itemId,
                subjectId,
                vote,
                votes,
                attendance,
                journal,
                marks,
                waiting);
    }
}
