/**
 * What differs between kinds of votes. {@code VoteKinds} chooses the {@code VoteKind} of a box, and
 * no other ordinary code asks which kind a vote is.
 *
 * <p>Steps that need other beans have an interface in their own subject: {@code WeightSource},
 * {@code BallotAuthorization} and {@code VoteEnding}. A kind replaces the ordinary step with a bean
 * that is marked {@code ForKind}.
 */
@NullMarked
package com.rechain.dao.voting.box.kind;

import org.jspecify.annotations.NullMarked;
