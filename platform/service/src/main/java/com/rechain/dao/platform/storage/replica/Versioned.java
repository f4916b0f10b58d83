package com.rechain.dao.platform.storage.replica;

/**
 * A value with the instant up to which it is fresh.
 *
 * @param version an instant on the primary's clock, in microseconds; the value includes every
 *     commit before it
 */
public record Versioned<T>(long version, T value) {}
