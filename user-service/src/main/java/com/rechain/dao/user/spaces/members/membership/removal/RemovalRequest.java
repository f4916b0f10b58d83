package com.rechain.dao.user.spaces.members.membership.removal;

import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.PlainText;
import jakarta.validation.constraints.NotNull;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The body of a request that removes a member. */
public record RemovalRequest(
        @Schema(
                        required = true,
                        examples = "Moved to another house.",
                        minLength = 1,
                        maxLength = 500,
                        description = "Why. The person is told.")
                @NotNull
                @PlainText(min = 1, max = 500)
                String reason) {
    public RemovalRequest {
        // The reason may be null here; validation runs later and reports it.
        if (reason != null) {
            reason = WrittenText.cleanLine(reason);
        }
    }
}
