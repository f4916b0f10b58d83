package com.rechain.dao.tally.record;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A step of a vote, or the label of a ballot, that the public log commits to. Its salt keeps the
 * content from being guessed from the hash.
 */
public final class VoteRecord {
    /** The steps. {@code docs/formats/log.md} lists the fields of each. */
    public enum Kind {
        PUBLISHED,
        ELECTORATE,
        INVITEE_ADMITTED,
        END_MOVED,
        CANCELED,
        RESULT,
        SECRET_SETUP,
        SECRET_TALLY,
        /** The label of a ballot: see {@link BallotLabel}. */
        BALLOT,
        CANDIDATE_WITHDRAWN,
        ATTENDED,
        PAPER,
        /** This and the following kinds are logged under the id of a meeting. */
        NOTICE,
        OFFICERS,
        AMENDED,
        OPENED,
        MINUTES
    }

    /** The field of {@link Kind#PUBLISHED} that promises a label for every ballot. */
    public static final String LOG_FORMAT = "logFormat";

    private final Kind kind;
    private final UUID proposalId;
    private final ObjectNode fields = JsonNodeFactory.instance.objectNode();

    public VoteRecord(Kind kind, UUID proposalId) {
        this.kind = kind;
        this.proposalId = proposalId;
        with("kind", kind).with("proposalId", proposalId);
    }

    /** Adds a value as a string, or null. */
    public VoteRecord with(String name, @Nullable Object value) {
        fields.put(name, value == null ? null : value.toString());
        return this;
    }

    /** Adds an array of strings. */
    public VoteRecord withAll(String name, List<String> values) {
        values.forEach(fields.putArray(name)::add);
        return this;
    }

    /** Adds an array, for the caller to fill. */
    ArrayNode array(String name) {
        return fields.putArray(name);
    }

    public Kind kind() {
        return kind;
    }

    public UUID proposalId() {
        return proposalId;
    }

    /**
     * The canonical record (RFC 8785), whose SHA-256 goes into the log.
     *
     * @param salt 32 random hexadecimal digits
     */
    public String canonical(String salt) {
        return CanonicalJson.text(fields.deepCopy().put("salt", salt));
    }
}
