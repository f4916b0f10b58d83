/** Checks access tokens, with keys and ended sessions that it fetches from user-service. */
@NullMarked
package com.rechain.dao.gateway.admission.auth;

import org.jspecify.annotations.NullMarked;
