package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.proposal.api.RequiredText;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request that needs a reason. */
@Schema(name = "ReasonRequest", requiredProperties = "reason")
public record ReasonRequest(@Schema(minLength = 1, maxLength = 5_000) @Nullable String reason) {
    /** Cleans the text. */
    public ReasonRequest {
        reason = RequiredText.clean(reason);
    }

    /** The validation error, if any. */
    Optional<FieldError> error() {
        return RequiredText.check("reason", reason);
    }
}
