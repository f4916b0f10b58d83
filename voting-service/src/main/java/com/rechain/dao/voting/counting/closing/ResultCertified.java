package com.rechain.dao.voting.counting.closing;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.voting.counting.result.StoredResult;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * The payload of result.certified.v1.
 *
 * @param result the canonical document; if it is too large for an event, without the details of the
 *     count
 * @param resultHash SHA-256 of the complete canonical document
 * @param abridged whether details were left out
 */
record ResultCertified(
        UUID proposalId,
        UUID spaceId,
        String outcome,
        @JsonRawValue String result,
        String resultHash,
        boolean abridged,
        Instant certifiedAt) {
    static final String TYPE = "result.certified.v1";

    private static final int MAX_DOCUMENT_LENGTH = 500_000;
    private static final List<String> DETAIL_FIELDS =
            List.of("rounds", "pairs", "paths", "spending");

    static ResultCertified of(StoredResult row, UUID spaceId) {
        boolean abridged = row.document().length() > MAX_DOCUMENT_LENGTH;
        return new ResultCertified(
                row.proposalId(),
                spaceId,
                row.outcome(),
                abridged ? abridge(row.document()) : row.document(),
                row.resultHash(),
                abridged,
                row.certifiedAt());
    }

    private static String abridge(String document) {
        ObjectNode result = (ObjectNode) StrictJson.parse(document).orElseThrow();
        return CanonicalJson.text(result.without(DETAIL_FIELDS));
    }
}
