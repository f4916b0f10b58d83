package com.rechain.dao.voting.counting.archive.auditor;

import com.rechain.dao.voting.box.Box;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The part of a space that an auditor's link covers.
 *
 * @param id the id of the vote or the meeting; a period has an id of its own
 * @param period null unless the kind is PERIOD
 * @param showsNames false for a legacy link, which reads only the archive
 */
record AuditScope(UUID id, UUID spaceId, Kind kind, @Nullable Period period, boolean showsNames) {

    /** The kinds of scopes. */
    @Schema(name = "AuditKind")
    enum Kind {
        VOTE,
        MEETING,
        PERIOD
    }

    /** A span of time, which does not include its end. */
    @Schema(name = "AuditPeriod")
    record Period(Instant from, @Schema(description = "Not included") Instant until) {
        boolean contains(Instant instant) {
            return !instant.isBefore(from) && instant.isBefore(until);
        }
    }

    static AuditScope ofVote(Box box) {
        return new AuditScope(box.proposalId(), box.spaceId(), Kind.VOTE, null, true);
    }

    /** The URL path of the auditor's page, without the secret. */
    String page() {
        return switch (kind) {
            case VOTE -> "/p/" + id + "/auditor";
            case MEETING -> "/m/" + id + "/auditor";
            case PERIOD -> "/auditor";
        };
    }
}
