package com.rechain.dao.notification.routing.reminder;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** One page of the people who have not voted. */
@JsonInclude(JsonInclude.Include.ALWAYS)
@Schema(name = "MissingVoterPage")
public record MissingVoterPage(
        List<MissingVoter> items, @Schema(nullable = true) @Nullable String nextCursor) {

    /** A person who can vote and has not. */
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record MissingVoter(
            UUID voterId,
            @Schema(
                            nullable = true,
                            description =
                                    "Null for an account that is not active, and an invitee without a name.")
                    @Nullable String displayName,
            @Schema(description = "Whether reminders have an address to go to.") boolean hasAddress,
            @Schema(
                            description =
                                    "An invitee who has not joined. Then voterId is not that of an account.")
                    boolean invited,
            @Schema(nullable = true, description = "The invited address. Programs do not get it.")
                    @Nullable String email) {}
}
