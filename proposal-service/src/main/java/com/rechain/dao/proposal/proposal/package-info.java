/**
 * The proposal itself: its entity, its repository, and its fields as immutable values. The
 * subpackages contain the use cases.
 */
@NullMarked
package com.rechain.dao.proposal.proposal;

import org.jspecify.annotations.NullMarked;
