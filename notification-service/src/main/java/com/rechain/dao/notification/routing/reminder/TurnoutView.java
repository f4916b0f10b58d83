package com.rechain.dao.notification.routing.reminder;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The turnout of a vote, and when its missing voters can be reminded. */
@Schema(name = "AdminTurnout")
@JsonInclude(JsonInclude.Include.ALWAYS)
public record TurnoutView(
        @Schema(description = "How many people can vote.") long voters,
        @Schema(description = "How many of them have.") long ballots,
        @Schema(examples = "1731", description = "The weight of all who can vote.")
                String totalWeight,
        @Schema(
                        examples = "1250",
                        description = "The weight of all ballots, with delegated weight.")
                String castWeight,
        @Schema(
                        nullable = true,
                        description =
                                "When the last reminder was sent, by the clock or by an admin.")
                @Nullable Instant remindedAt,
        @Schema(
                        nullable = true,
                        description =
                                "From when on an admin can send a reminder; null if not while the vote is open.")
                @Nullable Instant remindableAt) {}
