/**
 * Secret votes, in the order of their steps:
 *
 * <ol>
 *   <li>{@code trustee}: the trustees of a space make their key.
 *   <li>{@code election}: a vote gets its keys and credentials while its electorate is frozen.
 *   <li>{@code ballot}: voters fetch their credentials, and their ballots' proofs are checked.
 *       {@code casting} then stores the ballots like all others.
 *   <li>{@code decryption}: after the close, trustees and server decrypt the totals.
 * </ol>
 *
 * <p>Two interfaces keep the dependencies one-way: {@code box} calls {@link
 * com.rechain.dao.voting.box.electorate.freeze.SecretVoteSetup}, and {@code counting} implements
 * {@link com.rechain.dao.voting.secret.decryption.ResultCertifier}. The reasons for the protocol
 * are in docs/adr/0080-secret-votes.md.
 */
@NullMarked
package com.rechain.dao.voting.secret;

import org.jspecify.annotations.NullMarked;
