/** Verifies access tokens (keys, signatures, claims, ended sessions), and makes random bytes. */
@NullMarked
package com.rechain.dao.platform.security;

import org.jspecify.annotations.NullMarked;
