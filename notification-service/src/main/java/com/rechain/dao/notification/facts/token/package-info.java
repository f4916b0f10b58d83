/** The audience of votes in a space whose weights are the balances of an ERC-20 token. */
@NullMarked
package com.rechain.dao.notification.facts.token;

import org.jspecify.annotations.NullMarked;
