package com.rechain.dao.tally.meeting;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An arrival, a departure, or a change of a member's proxy.
 *
 * @param holderId the holder of a proxy
 * @param at when it was entered
 * @param heldAt when it happened, if it was entered afterwards
 * @param confirmedBy the second officer, for a proxy that its giver has not entered
 */
public record JournalLine(
        Kind kind,
        UUID memberId,
        @Nullable UUID holderId,
        Instant at,
        @Nullable Instant heldAt,
        UUID by,
        @Nullable UUID confirmedBy) {

    /** The events in a journal. */
    public enum Kind {
        IN,
        OUT,
        PROXY,
        PROXY_ENDED
    }

    public JournalLine {
        if (kind == Kind.PROXY && (holderId == null || holderId.equals(memberId))) {
            throw new IllegalArgumentException("a proxy needs a holder other than its giver");
        }
    }

    public Instant effectiveAt() {
        return heldAt == null ? at : heldAt;
    }

    /** The RFC 8785 text. */
    public String canonical() {
        return CanonicalJson.text(json());
    }

    ObjectNode json() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("kind", kind.name())
                .put("memberId", memberId.toString())
                .put("holderId", Objects.toString(holderId, null))
                .put("at", at.toString())
                .put("heldAt", Objects.toString(heldAt, null))
                .put("by", by.toString())
                .put("confirmedBy", Objects.toString(confirmedBy, null));
    }
}
