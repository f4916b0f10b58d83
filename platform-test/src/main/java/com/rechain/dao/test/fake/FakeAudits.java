package com.rechain.dao.test.fake;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The routes of user-service that an auditor's link reads. */
public final class FakeAudits {
    private final Map<String, String> names = new ConcurrentHashMap<>();
    private final List<Change> changes = new CopyOnWriteArrayList<>();

    /** An entry of the log of a space. */
    record Change(
            UUID id,
            UUID spaceId,
            String changedAt,
            UUID userId,
            UUID changedBy,
            String after,
            int weightDecimals) {}

    FakeAudits(FakeService service) {
        service.on(
                "POST /internal/v1/spaces/*/names",
                request ->
                        request.texts("ids")
                                .filter(names::containsKey)
                                .map(id -> Map.of("id", id, "name", names.get(id)))
                                .toList());
        service.on(
                "GET /internal/v1/spaces/*/settings",
                _ -> "{\"settings\":{\"voting\":{\"timeZone\":\"Europe/Vienna\"}}}");
        service.on(
                "GET /internal/v1/spaces/*/weight-changes",
                request -> Map.of("items", changes(request)));
        service.on(
                "GET /internal/v1/spaces/*/meetings/*/letter-codes",
                _ -> Map.of("members", 0, "reprints", 0, "used", 0));
    }

    /** Sets the name of an account or an invitation. */
    public void name(UUID id, String name) {
        names.put(id.toString(), name);
    }

    public void changeWeight(UUID spaceId, Instant at, UUID userId, UUID by, long weight) {
        changes.add(
                new Change(
                        UUID.randomUUID(),
                        spaceId,
                        at.toString(),
                        userId,
                        by,
                        Long.toString(weight),
                        0));
    }

    private List<Change> changes(FakeRequest request) {
        Instant from = Instant.parse(request.query("from", ""));
        Instant until = Instant.parse(request.query("until", ""));
        return changes.stream()
                .filter(one -> one.spaceId().equals(request.id(1)))
                .filter(one -> !Instant.parse(one.changedAt()).isBefore(from))
                .filter(one -> Instant.parse(one.changedAt()).isBefore(until))
                .toList();
    }
}
