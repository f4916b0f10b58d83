package com.rechain.dao.voting.box.electorate.store;

import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The final block whose balances and delegates count in a vote of token holders. */
@Schema(description = "The final block whose balances and delegates count")
public record ElectorateBlock(long number, String hash, Instant time) {}
