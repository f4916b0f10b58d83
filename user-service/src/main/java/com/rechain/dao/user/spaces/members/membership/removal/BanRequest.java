package com.rechain.dao.user.spaces.members.membership.removal;

import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.PlainText;
import jakarta.validation.constraints.NotNull;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The body of a request that bans a person. */
public record BanRequest(
        @Schema(required = true) @NotNull UUID userId,
        @Schema(
                        required = true,
                        examples = "Insulted others, three times.",
                        minLength = 1,
                        maxLength = 500,
                        description = "Why. The person is told.")
                @NotNull
                @PlainText(min = 1, max = 500)
                String reason) {
    public BanRequest {
        // The reason may be null here; validation runs later and reports it.
        if (reason != null) {
            reason = WrittenText.cleanLine(reason);
        }
    }
}
