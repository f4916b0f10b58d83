package com.rechain.dao.proposal.proposal.execution;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.proposal.api.RequiredText;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request to mark a manual action as done, with a public note. */
@Schema(name = "NoteRequest", requiredProperties = "note")
public record NoteRequest(
        @Schema(minLength = 1, maxLength = 5_000, description = "Public.") @Nullable String note) {
    public NoteRequest {
        note = RequiredText.clean(note);
    }

    Optional<FieldError> error() {
        return RequiredText.check("note", note);
    }
}
