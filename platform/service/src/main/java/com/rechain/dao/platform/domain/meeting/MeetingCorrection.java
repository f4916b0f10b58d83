package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A change of a meeting's notice (its invitation and agenda) after it was sent. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingCorrection(
        List<CorrectedPart> parts,
        @Schema(description = "The items that were added, changed or removed.") List<UUID> itemIds,
        @Schema(description = "The notice that it has replaced.") MeetingNotice before) {

    /** The parts of a notice that a correction can change. */
    public enum CorrectedPart {
        TITLE,
        /** The start: the meeting is postponed, or brought forward. */
        START,
        END,
        /** The form, the place, or how to join. */
        PLACE,
        /** The covering text, or the convener. */
        MESSAGE,
        /** The quorum, whether paper ballots are allowed, or the limit of proxies. */
        RULES,
        AGENDA
    }
}
