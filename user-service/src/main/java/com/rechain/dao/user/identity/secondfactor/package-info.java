/**
 * Second factors. After the password, an account that has a passkey or an authenticator app must
 * present one of them, or a recovery code. Every change goes through {@link
 * com.rechain.dao.user.identity.secondfactor.FactorChanges}, which issues recovery codes with the
 * first factor, deletes them with the last one, and notifies the user by mail.
 *
 * <p>{@link com.rechain.dao.user.identity.secondfactor.totp} sets up authenticator apps, and {@link
 * com.rechain.dao.user.identity.passkey} sets up passkeys. {@link
 * com.rechain.dao.user.identity.twostep} finishes a sign-in that began with the password.
 */
@NullMarked
package com.rechain.dao.user.identity.secondfactor;

import org.jspecify.annotations.NullMarked;
