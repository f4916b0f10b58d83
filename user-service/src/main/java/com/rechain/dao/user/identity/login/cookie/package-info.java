/**
 * The HttpOnly cookies of a signed-in browser: the refresh token, which is exchanged for new access
 * tokens until sign-out, and the mark of a known device.
 */
@NullMarked
package com.rechain.dao.user.identity.login.cookie;

import org.jspecify.annotations.NullMarked;
