package com.rechain.dao.user.spaces.meeting.link;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The two parts of the link {@code /m/{meetingId}#{token}}. */
public record MeetingLink(
        @Schema(required = true) @NotNull UUID meetingId,
        @Schema(
                        required = true,
                        examples = "the-token-from-the-mail",
                        maxLength = 100,
                        description = "What follows the # in the link")
                @NotNull
                @Size(max = 100)
                String token) {

    /** Omits the link token to keep it out of logs. */
    @Override
    public String toString() {
        return "MeetingLink[" + meetingId + "]";
    }
}
