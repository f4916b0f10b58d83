/**
 * Applies the rule of a space or vote to a complete reading, to get each holder's weight and
 * delegate. This package never calls a blockchain node.
 */
@NullMarked
package com.rechain.dao.user.chain.listing;

import org.jspecify.annotations.NullMarked;
