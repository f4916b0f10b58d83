/**
 * Secret ballots by the specification of Belenios 3.3.0, for questions whose answers are added up.
 * {@link com.rechain.dao.tally.secret.SecretVote} turns a vote into an {@link
 * com.rechain.dao.tally.secret.Election}. Voters make an {@link
 * com.rechain.dao.tally.secret.EncryptedBallot}, the server adds them to an {@link
 * com.rechain.dao.tally.secret.EncryptedTally}, and trustees decrypt only that.
 * docs/formats/secret-ballots.md has the formats. This code has had no audit.
 */
@NullMarked
package com.rechain.dao.tally.secret;

import org.jspecify.annotations.NullMarked;
