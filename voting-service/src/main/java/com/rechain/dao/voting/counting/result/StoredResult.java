package com.rechain.dao.voting.counting.result;

import java.time.Instant;
import java.util.UUID;

/**
 * A certified result as it is stored.
 *
 * @param document canonical JSON; resultHash is the hash of this text
 */
public record StoredResult(
        UUID proposalId, String outcome, String document, String resultHash, Instant certifiedAt) {}
