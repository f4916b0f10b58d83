package com.rechain.dao.voting.meeting.sheet;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The choices that an officer enters from a member's paper letter. Omitted votes are unchanged. */
public record PaperLetterRequest(
        @NotNull @Size(max = 200) List<@NotNull @Valid LetterChoiceRequest> choices) {

    /** The choice for one vote. A null choice removes the member's row. */
    public record LetterChoiceRequest(
            @NotNull UUID proposalId,
            @Schema(ref = "Choice") @Nullable JsonNode choice,
            @Schema(
                            description =
                                    "The row as it was read. If it has changed since, the letter is refused")
                    @Nullable SeenChoice replaces) {}

    /** The row as the officer last read it. A null choice means that there was none. */
    public record SeenChoice(@Schema(ref = "Choice") @Nullable JsonNode choice) {}
}
