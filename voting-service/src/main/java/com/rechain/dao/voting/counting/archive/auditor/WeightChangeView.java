package com.rechain.dao.voting.counting.archive.auditor;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.userservice.AuditApi;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A change of a member's voting weight, as shown to an auditor. */
@Schema(name = "AuditedWeightChange")
@JsonInclude(JsonInclude.Include.ALWAYS)
record WeightChangeView(
        UUID id,
        Instant changedAt,
        UUID userId,
        @Schema(description = "Null if the account is closed") @Nullable String name,
        @Schema(description = "Whether a proposal has made the change") boolean byVote,
        @Schema(description = "The name of the admin who has made it") @Nullable String byName,
        @Schema(description = "Null if the person joined by this change") @Nullable String before,
        String after,
        int weightDecimals,
        @Nullable String weightUnit) {

    static WeightChangeView of(AuditApi.Change change, Map<UUID, AuditedName> names) {
        return new WeightChangeView(
                change.id(),
                change.changedAt(),
                change.userId(),
                nameOf(change.userId(), names),
                change.changedBy() == null,
                nameOf(change.changedBy(), names),
                change.before(),
                change.after(),
                change.weightDecimals(),
                change.weightUnit());
    }

    private static @Nullable String nameOf(@Nullable UUID id, Map<UUID, AuditedName> names) {
        return Optional.ofNullable(id).map(names::get).map(AuditedName::name).orElse(null);
    }
}
