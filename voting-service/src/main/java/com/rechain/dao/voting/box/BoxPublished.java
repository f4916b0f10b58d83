package com.rechain.dao.voting.box;

import org.jspecify.annotations.Nullable;

/**
 * An in-process event, fired in the transaction that stores a published proposal's ballot box.
 *
 * @param weightDecimals the decimals of the amounts in the proposal; null if it names none
 */
public record BoxPublished(Box box, @Nullable Integer weightDecimals) {}
