package com.rechain.dao.proposal.space.directory;

import java.util.UUID;

/** A CDI event with the number of decimals of a space's weights, fired in a transaction. */
public record WeightDecimalsReported(UUID spaceId, int decimals) {}
