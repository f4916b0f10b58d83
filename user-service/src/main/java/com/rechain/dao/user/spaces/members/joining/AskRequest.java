package com.rechain.dao.user.spaces.members.joining;

import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.PlainText;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of a request to join. */
@Schema(description = "Without a message, send {}.")
public record AskRequest(
        @Schema(
                        examples = "I live on the third floor.",
                        maxLength = 1000,
                        description = "A few words for those who decide")
                @PlainText(max = 1000, lines = true)
                @Nullable String message) {
    public AskRequest {
        message = message == null ? null : WrittenText.clean(message);
    }

    String text() {
        return message == null ? "" : message;
    }
}
