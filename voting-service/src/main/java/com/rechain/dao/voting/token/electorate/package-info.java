/** Freezes the electorate of a token vote from the balances that user-service has read. */
@NullMarked
package com.rechain.dao.voting.token.electorate;

import org.jspecify.annotations.NullMarked;
