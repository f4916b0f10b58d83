/** Stores the tracked ERC-20 tokens, and every wallet address that appears in their logs. */
@NullMarked
package com.rechain.dao.user.chain.token;

import org.jspecify.annotations.NullMarked;
