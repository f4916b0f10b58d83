/**
 * The signatures of ballots in token votes.
 *
 * <ol>
 *   <li>{@link com.rechain.dao.voting.token.ballot.TypedBallots} builds the typed data that a
 *       wallet shows and signs.
 *   <li>{@link com.rechain.dao.voting.token.ballot.SignatureCheck} recovers the key that has
 *       signed. That needs no query and no blockchain node: the writer looks up the voters of a
 *       whole batch anyway.
 *   <li>If the key is not the voter's, {@link
 *       com.rechain.dao.voting.token.ballot.ContractSignatureCheck} looks the voter up, and has
 *       user-service ask the voter's contract.
 * </ol>
 *
 * <p>Anyone can send a ballot in any name. So no per-voter slot, limit or idempotency key is used
 * before the signature is verified. The gateway limits senders by their IP address.
 */
@NullMarked
package com.rechain.dao.voting.token.ballot;

import org.jspecify.annotations.NullMarked;
