package com.rechain.dao.user.spaces.core.weight;

import java.time.Instant;
import java.util.UUID;

/**
 * An entry of the weight ledger: the account has this weight from {@code effectiveAt} until its
 * next checkpoint.
 */
public record WeightCheckpoint(
        UUID accountId, Instant effectiveAt, Weight weight, WeightSource source, UUID setBy) {}
