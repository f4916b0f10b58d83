/**
 * Casts and previews ballots. {@link com.rechain.dao.voting.casting.BallotService} checks a ballot
 * by the frozen rules and passes it to {@code writer}, which stores many in one transaction. A new
 * rule on accepting ballots goes into {@link
 * com.rechain.dao.voting.casting.writer.decision.BallotRules}. {@code stored} and {@code export}
 * read ballots back. In a token vote, {@link com.rechain.dao.voting.casting.SignedBallotService}
 * first has {@code signed} check the signature.
 */
@NullMarked
package com.rechain.dao.voting.casting;

import org.jspecify.annotations.NullMarked;
