package com.rechain.dao.voting.meeting.floor;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Counts the present or represented members whom a vote's exclusions keep from voting. */
public record LeftOut(
        @Schema(description = "They are excluded themselves") long excluded,
        @Schema(description = "Their proxy holder is excluded") long represented) {

    /** {@code holders} maps each represented member to their proxy holder. */
    static LeftOut of(Collection<UUID> excluded, Set<UUID> present, Map<UUID, UUID> holders) {
        Set<UUID> excludedIds = Set.copyOf(excluded);
        return new LeftOut(
                excludedIds.stream()
                        .filter(id ->
                                present.contains(id)
                                        || present.contains(holders.getOrDefault(id, id)))
                        .count(),
                holders.entrySet().stream()
                        .filter(proxy ->
                                excludedIds.contains(proxy.getValue())
                                        && present.contains(proxy.getValue())
                                        && !excludedIds.contains(proxy.getKey())
                                        && !present.contains(proxy.getKey()))
                        .count());
    }
}
