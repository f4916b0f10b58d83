package com.rechain.dao.notification.facts.kind;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import org.jspecify.annotations.Nullable;

/** Chooses the kind of a vote from the columns of its proposal. */
public final class VoteKinds {
    private VoteKinds() {}

    public static VoteKind of(@Nullable MeetingForm meetingForm, boolean byToken) {
        return switch (meetingForm) {
            case null -> byToken ? VoteKind.TOKEN : VoteKind.ORDINARY;
            case POSTAL -> VoteKind.POSTAL_MEETING;
            default -> VoteKind.LIVE_MEETING;
        };
    }
}
