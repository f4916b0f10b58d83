package com.rechain.dao.voting.box.paper;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The part of a result that two officers counted by hand and confirmed. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record PaperCount(
        PaperWay way,
        @Schema(description = "Null for a sheet with a choice for each voter")
                @Nullable UrnTotals urn,
        UUID enteredBy,
        UUID confirmedBy,
        Instant confirmedAt,
        long ballots,
        @Schema(ref = "WholeNumber") String weight,
        @Schema(description = "The voters on the sheet whose own ballot counts instead")
                List<UUID> setAside) {

    /** How the voters on a sheet have voted. */
    public enum PaperWay {
        PAPER,
        HANDS
    }
}
