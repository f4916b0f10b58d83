package com.rechain.dao.voting.meeting.sheet;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.voting.box.paper.UrnTotals;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The new content of a sheet, the tellers' record of a vote's paper ballots. */
public record SheetRequest(
        @Schema(description = "The version that you have edited") @NotNull Integer version,
        @Schema(description = "Replaces all rows. Without it they stay")
                @Nullable List<@NotNull @Valid SheetRowRequest> rows,
        @Schema(description = "Makes it an urn, whose rows have no choice") @Valid
                @Nullable UrnTotals urn,
        @Schema(description = "Whether it is a show of hands") @Nullable Boolean hands) {

    /** A voter who took part. */
    public record SheetRowRequest(
            @NotNull UUID voterId, @Schema(ref = "Choice") @Nullable JsonNode choice) {}

    /** The version of the sheet that an officer has checked. */
    public record SheetVersion(@NotNull Integer version) {}
}
