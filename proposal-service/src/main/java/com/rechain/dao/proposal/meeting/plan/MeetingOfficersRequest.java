package com.rechain.dao.proposal.meeting.plan;

import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.proposal.meeting.MeetingLimits;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The officers of a meeting. They must be members who can sign in. */
public record MeetingOfficersRequest(
        @Schema(description = "By default, the caller.") @Nullable UUID chairId,
        @Schema(description = "By default, the caller.") @Nullable UUID secretaryId,
        @Schema(maxItems = MeetingLimits.TELLERS) @Nullable List<@Nullable UUID> tellerIds) {

    static final MeetingOfficersRequest NONE = new MeetingOfficersRequest(null, null, null);

    /** The officers, with the caller in each office that the request leaves out. */
    public MeetingOfficers officers(UUID callerId) {
        List<UUID> tellers =
                tellerIds == null
                        ? List.of()
                        : tellerIds.stream().filter(Objects::nonNull).distinct().toList();
        return new MeetingOfficers(
                chairId == null ? callerId : chairId,
                secretaryId == null ? callerId : secretaryId,
                tellers);
    }
}
