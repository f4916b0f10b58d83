/**
 * Counts and decides votes exactly. {@link com.rechain.dao.tally.rules.Rules} are parsed and hashed
 * when a proposal is frozen. {@link com.rechain.dao.tally.system.VotingSystem} checks each ballot
 * and creates an empty {@link com.rechain.dao.tally.ballot.Tally}, to which ballots are added, and
 * from which they can be removed, in any order. At the end it compares the tally with the quorum
 * and the other thresholds. The {@link com.rechain.dao.tally.outcome.Decision} contains every
 * number that was compared.
 *
 * <p>With {@link com.rechain.dao.tally.json.CanonicalJson} and {@link
 * com.rechain.dao.tally.log.MerkleTree}, others can check rules, ballots and results. The library
 * uses no framework, no floating point and no clock.
 *
 * <p>The code is in the modules {@code counting}, {@code proofs}, {@code chain} and {@code
 * verifier}.
 */
@NullMarked
package com.rechain.dao.tally;

import org.jspecify.annotations.NullMarked;
