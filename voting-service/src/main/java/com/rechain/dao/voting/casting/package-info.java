/**
 * Casts and previews ballots. {@link com.rechain.dao.voting.casting.BallotService} checks a ballot
 * by the frozen rules and passes it to {@code writer}, which stores many in one transaction. A new
 * rule on accepting ballots goes into {@link
 * com.rechain.dao.voting.casting.writer.decision.BallotRules}. {@code stored} and {@code export}
 * read ballots back. The {@link com.rechain.dao.voting.casting.BallotAuthorization} of the vote's
 * kind decides who may cast a ballot.
 */
@NullMarked
package com.rechain.dao.voting.casting;

import org.jspecify.annotations.NullMarked;
