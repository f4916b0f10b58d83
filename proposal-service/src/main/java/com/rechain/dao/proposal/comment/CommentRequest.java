package com.rechain.dao.proposal.comment;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.proposal.api.RequiredText;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request to add a comment. */
@Schema(name = "CommentRequest", requiredProperties = "body")
public record CommentRequest(
        @Schema(minLength = 1, maxLength = 5_000, description = "Markdown.") @Nullable String body,
        @Schema(
                        nullable = true,
                        description = "The comment on the same proposal that this one replies to.")
                @Nullable UUID parentId) {
    public CommentRequest {
        body = RequiredText.clean(body);
    }

    Optional<FieldError> error() {
        return RequiredText.check("body", body);
    }
}
