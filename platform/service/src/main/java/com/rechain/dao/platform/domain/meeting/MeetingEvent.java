package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The payload of every event about a meeting. Consumers ask proposal-service for the rest. All
 * events of a rehearsal (a trial meeting) have the type {@link #CHANGED}, and no step.
 *
 * @param step {@code CORRECTED} (the notice changed) or {@code ADDENDUM} (a text was added to the
 *     minutes) if members must be notified of that; otherwise null
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingEvent(
        UUID meetingId,
        UUID spaceId,
        String title,
        MeetingForm form,
        Instant startsAt,
        Instant endsAt,
        long version,
        Instant at,
        @Nullable String step) {

    public static final String NOTICED = "meeting.noticed.v1";
    public static final String EXTENDED = "meeting.extended.v1";
    public static final String CANCELED = "meeting.canceled.v1";
    public static final String FINISHED = "meeting.finished.v1";

    /** Any other change after the notice (the invitation) was sent. */
    public static final String CHANGED = "meeting.changed.v1";
}
