/**
 * Authenticates requests: verifies the access token and provides its user as a {@link
 * com.rechain.dao.platform.http.auth.Caller}.
 */
@NullMarked
package com.rechain.dao.platform.http.auth;

import org.jspecify.annotations.NullMarked;
