package com.rechain.dao.voting.meeting.sheet;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The choices in a member's letter. Votes that it does not name stay as they are. */
public record PaperLetterRequest(
        @NotNull @Size(max = 200) List<@NotNull @Valid LetterChoiceRequest> choices) {

    /** Without a choice, the member's row is removed. */
    public record LetterChoiceRequest(
            @NotNull UUID proposalId,
            @Schema(ref = "Choice") @Nullable JsonNode choice,
            @Schema(
                            description =
                                    "The row as it was read. If it has changed since, the letter is refused")
                    @Nullable SeenChoice replaces) {}

    /** Without a choice, the member had no row. */
    public record SeenChoice(@Schema(ref = "Choice") @Nullable JsonNode choice) {}
}
