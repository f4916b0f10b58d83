/** Decides whether a caller may send a request: checks access tokens and rate limits. */
@NullMarked
package com.rechain.dao.gateway.admission;

import org.jspecify.annotations.NullMarked;
