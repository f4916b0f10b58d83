package com.rechain.dao.user.identity.secondfactor.totp;

import java.time.Instant;

/**
 * A stored authenticator app.
 *
 * @param secret the encrypted TOTP secret
 * @param lastStep the 30-second time step of the last accepted code
 * @param failures the number of codes tried since the last completed sign-in
 */
@SuppressWarnings("ArrayRecordComponent") // callers must not modify the array
record StoredTotp(byte[] secret, long lastStep, int failures, Instant createdAt) {}
