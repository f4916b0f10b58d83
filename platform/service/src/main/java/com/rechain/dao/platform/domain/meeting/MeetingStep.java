package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An entry in the history of a meeting. voting-service writes the public log from these. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingStep(
        StepKind kind,
        Instant at,
        @Schema(description = "Null if a vote has adopted an amendment.") @Nullable UUID by,
        @Schema(description = "The added item, the adopted amendment or the opened proposal.")
                @Nullable UUID subjectId,
        @Schema(description = "The officers from this step on, if it names them.")
                @Nullable MeetingOfficers officers,
        @Schema(description = "The text of an addendum, or the reason for a correction.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String text,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MeetingCorrection correction) {

    public MeetingStep(
            StepKind kind,
            Instant at,
            @Nullable UUID by,
            @Nullable UUID subjectId,
            @Nullable MeetingOfficers officers) {
        this(kind, at, by, subjectId, officers, null, null);
    }

    /** The kinds of steps. */
    public enum StepKind {
        NOTICE,
        OFFICERS,
        ITEM_ADDED,
        AMENDED,
        OPENED,
        EXTENDED,
        ENDED,
        FINISHED,
        CANCELED,
        /** The notice was corrected, or the meeting postponed. */
        CORRECTED,
        /** The meeting was reopened after it had ended. */
        RESUMED,
        /** A text was added to the finished minutes. */
        ADDENDUM
    }
}
