/**
 * Applies the rule of a space or vote to a complete reading: who is listed, with which weight, and
 * for which delegate. It never calls a node.
 */
@NullMarked
package com.rechain.dao.user.chain.listing;

import org.jspecify.annotations.NullMarked;
