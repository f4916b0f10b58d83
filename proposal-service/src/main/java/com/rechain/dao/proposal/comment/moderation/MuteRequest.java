package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.proposal.api.RequiredText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request to mute a member. */
@Schema(
        name = "MuteRequest",
        requiredProperties = {"until", "reason"})
public record MuteRequest(
        @Schema(description = "When the member may comment again, at most 366 days from now.")
                @Nullable Instant until,
        @Schema(minLength = 1, maxLength = 5_000, description = "Public.")
                @Nullable String reason) {
    private static final Duration MAX_MUTE_DURATION = Duration.ofDays(366);

    public MuteRequest {
        reason = RequiredText.clean(reason);
    }

    Optional<FieldError> error(Instant now) {
        if (until == null || !until.isAfter(now) || until.isAfter(now.plus(MAX_MUTE_DURATION))) {
            return Optional.of(
                    new FieldError(
                            "until",
                            "period",
                            "Send a time with its offset that is within the next 366 days."));
        }
        return RequiredText.check("reason", reason);
    }
}
