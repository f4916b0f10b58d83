/**
 * Signing in by a mailed link, or by the code in the same mail. Both replace only the password: a
 * second factor is still required.
 */
@NullMarked
package com.rechain.dao.user.identity.login.mail;

import org.jspecify.annotations.NullMarked;
