/** Verifies WebAuthn registrations and assertions. Only this package uses the WebAuthn library. */
@NullMarked
package com.rechain.dao.user.identity.passkey.verification;

import org.jspecify.annotations.NullMarked;
