package com.rechain.dao.proposal.proposal.lifecycle.stopping;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.proposal.api.RequiredText;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request to cancel or veto a proposal. */
@Schema(name = "CancelRequest", requiredProperties = "reason")
public record StopRequest(
        @Schema(minLength = 1, maxLength = 5_000, description = "Public.")
                @Nullable String reason) {
    public StopRequest {
        reason = RequiredText.clean(reason);
    }

    Optional<FieldError> error() {
        return RequiredText.check("reason", reason);
    }
}
