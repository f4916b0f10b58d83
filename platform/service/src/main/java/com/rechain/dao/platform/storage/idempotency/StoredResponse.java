package com.rechain.dao.platform.storage.idempotency;

import org.jspecify.annotations.Nullable;

/**
 * The first response to a request with an idempotency key, stored to be replayed.
 *
 * @param location the header {@code Location}, if the response had one
 * @param body the JSON, byte for byte, if the response had a body
 */
@SuppressWarnings("ArrayRecordComponent") // never modified
public record StoredResponse(
        byte[] requestHash, int status, @Nullable String location, @Nullable String body) {}
