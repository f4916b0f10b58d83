package com.rechain.dao.proposal.proposal.api;

import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.action.ActionPlan;
import com.rechain.dao.proposal.proposal.content.FrozenSettings;
import com.rechain.dao.proposal.proposal.state.Timelock;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** How long the actions of a proposal wait, in API responses. */
@Schema(name = "Timelock")
public record TimelockView(
        @Schema(
                        nullable = true,
                        description =
                                "How long the actions wait after the challenge period. In a draft this is what the author asked for.")
                @Nullable Long delaySeconds,
        @Schema(nullable = true, description = "The proposal whose actions must be done before.")
                @Nullable UUID predecessorId,
        @Schema(
                        nullable = true,
                        description =
                                "The end of the challenge period. Until then the proposal is in CHALLENGE.")
                @Nullable Instant challengeEndsAt,
        @Schema(nullable = true, description = "When the first action may be carried out.")
                @Nullable Instant eta,
        @Schema(nullable = true, description = "After this time no action is carried out.")
                @Nullable Instant expiresAt) {

    /** The view for {@code row}; null if it has no actions. */
    static @Nullable TimelockView of(ProposalRow row) {
        ActionPlan plan = row.wording().plan();
        if (plan.isEmpty()) {
            return null;
        }
        FrozenSettings terms = row.signingAndExecution().frozenSettings();
        Timelock lock = row.timeline().timelock();
        return new TimelockView(
                terms == null ? plan.delaySeconds() : Long.valueOf(terms.delaySeconds()),
                plan.predecessorId(),
                lock == null ? null : lock.challengeEndsAt(),
                lock == null ? null : lock.eta(),
                lock == null ? null : lock.expiresAt());
    }
}
