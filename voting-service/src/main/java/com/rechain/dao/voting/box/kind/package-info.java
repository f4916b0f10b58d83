/**
 * The differences between kinds of votes. {@code VoteKinds} chooses the {@code VoteKind} of a box;
 * no other shared code checks which kind a vote is.
 *
 * <p>Steps that need other beans have an interface in their own package: {@code WeightSource},
 * {@code BallotAuthorization} and {@code VoteEnding}. A kind replaces the ordinary step with a bean
 * that is marked {@code ForVoteKind}.
 */
@NullMarked
package com.rechain.dao.voting.box.kind;

import org.jspecify.annotations.NullMarked;
