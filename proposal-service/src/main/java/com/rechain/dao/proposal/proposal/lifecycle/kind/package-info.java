/**
 * How votes differ. {@code VoteKinds} chooses the {@code WeightSource} when a draft is published,
 * and the {@code VoteKind} of a published vote. To add a kind, implement either as a bean in a
 * package of its own.
 */
@NullMarked
package com.rechain.dao.proposal.proposal.lifecycle.kind;

import org.jspecify.annotations.NullMarked;
