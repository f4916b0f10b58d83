package com.rechain.dao.tally.meeting;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One line of a meeting's attendance log: an arrival, a departure, or a proxy change.
 *
 * @param holderId the proxy holder
 * @param at when the line was entered
 * @param heldAt when the event happened, if it was entered afterwards
 * @param by the person who entered the line
 * @param confirmedBy the second officer, if the member did not enter the proxy personally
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
