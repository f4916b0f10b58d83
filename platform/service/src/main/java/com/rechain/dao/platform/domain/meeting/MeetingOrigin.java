package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The meeting from which another was copied. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingOrigin(
        UUID meetingId,
        CopyKind kind,
        @Schema(description = "Whether its proxies are carried over when the notice is sent.")
                boolean proxies) {

    /** The purpose of a copy. */
    public enum CopyKind {
        COPY,
        /** A follow-up with the items that the first meeting has left undecided. */
        SECOND_MEETING,
        /** A trial run that sends nothing, decides nothing, and is deleted after a day. */
        REHEARSAL
    }
}
