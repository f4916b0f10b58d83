package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** The members who run a meeting. One person can hold several offices. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingOfficers(UUID chairId, UUID secretaryId, List<UUID> tellerIds) {

    /** Whether the person is the chair or the secretary. */
    public boolean leads(UUID userId) {
        return chairId.equals(userId) || secretaryId.equals(userId);
    }

    public boolean includes(UUID userId) {
        return leads(userId) || tellerIds.contains(userId);
    }

    /** The ids of all officers, without duplicates. */
    public List<UUID> all() {
        return Stream.concat(Stream.of(chairId, secretaryId), tellerIds.stream())
                .distinct()
                .toList();
    }
}
