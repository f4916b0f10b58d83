package com.rechain.dao.proposal.meeting.amendment;

import com.rechain.dao.proposal.proposal.api.RequiredText;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The chair's decision on an amendment. */
@Schema(requiredProperties = {"decision", "textHash"})
public record AmendmentDecisionRequest(
        @Nullable AmendmentDecision decision,
        @Schema(description = "The hash of the amendment's text that the chair has read.")
                @Nullable String textHash,
        @Schema(maxLength = RequiredText.MAX_LENGTH, description = "Public. Required to refuse.")
                @Nullable String reason) {

    /** Admit it to a vote, refuse it, or adopt it without objection. */
    public enum AmendmentDecision {
        ADMIT,
        REFUSE,
        ADOPT
    }
}
