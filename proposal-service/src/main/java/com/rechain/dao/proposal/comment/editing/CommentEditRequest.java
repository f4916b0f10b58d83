package com.rechain.dao.proposal.comment.editing;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.proposal.api.RequiredText;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request to replace the text of a comment. */
@Schema(name = "CommentEditRequest", requiredProperties = "body")
public record CommentEditRequest(
        @Schema(minLength = 1, maxLength = 5_000, description = "Markdown.")
                @Nullable String body) {
    public CommentEditRequest {
        body = RequiredText.clean(body);
    }

    Optional<FieldError> error() {
        return RequiredText.check("body", body);
    }
}
