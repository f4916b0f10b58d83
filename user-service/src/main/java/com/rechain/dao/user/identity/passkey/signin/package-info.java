/**
 * Signing in with a passkey alone. All users get the same options, so these reveal nothing about
 * accounts. The passkey identifies the account, and its authenticator verifies the user, which
 * counts as two factors.
 */
@NullMarked
package com.rechain.dao.user.identity.passkey.signin;

import org.jspecify.annotations.NullMarked;
