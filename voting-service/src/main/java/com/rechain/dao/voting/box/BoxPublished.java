package com.rechain.dao.voting.box;

import org.jspecify.annotations.Nullable;

/**
 * The event of a published proposal was applied. Fired inside this process, in its transaction.
 *
 * @param weightDecimals the decimals of the amounts in the proposal; null if it names none
 */
public record BoxPublished(Box box, @Nullable Integer weightDecimals) {}
