package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.proposal.api.RequiredText;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of a moderation action or a comment report: the reason for it. */
@Schema(name = "ReasonRequest", requiredProperties = "reason")
public record ReasonRequest(@Schema(minLength = 1, maxLength = 5_000) @Nullable String reason) {
    public ReasonRequest {
        reason = RequiredText.clean(reason);
    }

    Optional<FieldError> error() {
        return RequiredText.check("reason", reason);
    }
}
