/**
 * The client of user-service's readings: the balances and delegates of all holders of a token at
 * one final block.
 */
@NullMarked
package com.rechain.dao.platform.domain.token;

import org.jspecify.annotations.NullMarked;
