/**
 * Account recovery: a password reset by mail, a first password after a passwordless sign-in, and
 * undoing an attacker's change of the email address.
 */
@NullMarked
package com.rechain.dao.user.identity.recovery;

import org.jspecify.annotations.NullMarked;
