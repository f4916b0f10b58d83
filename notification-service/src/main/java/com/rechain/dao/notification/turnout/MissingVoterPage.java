package com.rechain.dao.notification.turnout;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** One page of the people who have not voted. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record MissingVoterPage(
        List<MissingVoter> items, @Schema(nullable = true) @Nullable String nextCursor) {

    /** A person who can vote and has not. */
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record MissingVoter(
            UUID voterId,
            @Schema(
                            nullable = true,
                            description = "Null if the id is not that of an active account.")
                    @Nullable String displayName,
            @Schema(description = "Whether the person has a confirmed address for reminders.")
                    boolean hasAddress) {}
}
