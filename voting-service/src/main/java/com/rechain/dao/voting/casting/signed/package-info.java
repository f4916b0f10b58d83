/**
 * The signatures of ballots in token votes.
 *
 * <ol>
 *   <li>{@link com.rechain.dao.voting.casting.signed.TypedBallots} words a ballot as its wallet
 *       shows it.
 *   <li>{@link com.rechain.dao.voting.casting.signed.SignatureCheck} recovers the key that has
 *       signed. That needs no statement and no node: the writer looks the voters of a whole batch
 *       up anyway.
 *   <li>If the key is not the voter's, {@link
 *       com.rechain.dao.voting.casting.signed.ContractSignatureCheck} looks the voter up, and has
 *       user-service ask the voter's contract.
 * </ol>
 *
 * <p>Anyone can send a ballot in any name. So no slot, limit or key is kept by voter before the
 * signature has passed. The gateway limits senders by their network address.
 */
@NullMarked
package com.rechain.dao.voting.casting.signed;

import org.jspecify.annotations.NullMarked;
