package com.rechain.dao.user.identity.secondfactor.totp;

import java.time.Instant;

/**
 * A stored authenticator app.
 *
 * @param secret encrypted
 * @param lastStep the 30-second time step of the last accepted code
 * @param failures wrong codes since then
 */
@SuppressWarnings("ArrayRecordComponent") // read-only by agreement
record StoredTotp(byte[] secret, long lastStep, int failures, Instant createdAt) {}
