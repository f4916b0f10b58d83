package com.rechain.dao.user.operator;

import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.PlainText;
import jakarta.validation.constraints.NotNull;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The body of a request that suspends an account or closes a space. */
public record ReasonRequest(
        @Schema(
                        required = true,
                        examples = "Sells watches.",
                        minLength = 1,
                        maxLength = 500,
                        description = "Why. Those whom it concerns can read it.")
                @NotNull
                @PlainText(min = 1, max = 500)
                String reason) {
    public ReasonRequest {
        // Null is possible here: validation runs later and rejects it.
        if (reason != null) {
            reason = WrittenText.cleanLine(reason);
        }
    }
}
