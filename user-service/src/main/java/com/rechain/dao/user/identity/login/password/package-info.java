/**
 * Passwords of signed-in users: changing them, and asking for them again before a change that could
 * lock the user out.
 */
@NullMarked
package com.rechain.dao.user.identity.login.password;

import org.jspecify.annotations.NullMarked;
