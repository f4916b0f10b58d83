/** Publishing in a space whose voting weights are the balances of an ERC-20 token. */
@NullMarked
package com.rechain.dao.proposal.proposal.lifecycle.token;

import org.jspecify.annotations.NullMarked;
