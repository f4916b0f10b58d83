package com.rechain.dao.voting.box.ballot;

import com.rechain.dao.platform.request.TraceContext;
import com.rechain.dao.platform.telemetry.TraceStep;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.EncryptedChoice;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.voting.box.Box;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A ballot that is not stored yet. Its choice is valid in its voting system; whether the ballot is
 * accepted is decided in the transaction that writes it.
 *
 * @param choice canonical text of a choice that is valid under the box's frozen rules
 * @param receivedAt the instant that decides whether the ballot is in time
 * @param nonce 32 random hexadecimal digits
 * @param request the request's idempotency key, if it has one
 * @param traceparent the trace that the ballot's event belongs to
 * @param byLink whether it was cast with the personal link of a mail
 * @param encrypted the checked text of a secret ballot, whose hash is the choice
 * @param signature the checked signature of a ballot in a token vote
 * @param holderId the proxy holder who casts it in the name of the voter
 */
public record SubmittedBallot(
        Box box,
        UUID voterId,
        String choice,
        @Nullable String reason,
        @Nullable String reasonHash,
        Instant receivedAt,
        String nonce,
        @Nullable KeyedRequest request,
        @Nullable String traceparent,
        boolean byLink,
        @Nullable String encrypted,
        @Nullable WalletSignature signature,
        @Nullable UUID holderId) {

    public SubmittedBallot(
            Box box,
            UUID voterId,
            Choice choice,
            @Nullable String reason,
            Instant receivedAt,
            @Nullable KeyedRequest request,
            @Nullable String traceparent) {
        this(
                box,
                voterId,
                choice.canonical(),
                reason,
                reason == null ? null : Sha256.hex(reason),
                receivedAt,
                Nonces.next(),
                request,
                traceparent,
                false,
                null,
                null,
                null);
    }

    /** A secret ballot. Its proofs must be checked before the writer gets it. */
    public static SubmittedBallot secret(
            Box box,
            UUID voterId,
            String text,
            Instant receivedAt,
            @Nullable KeyedRequest request,
            @Nullable String traceparent) {
        return new SubmittedBallot(
                box,
                voterId,
                EncryptedChoice.of(text).canonical(),
                null,
                null,
                receivedAt,
                Nonces.next(),
                request,
                traceparent,
                false,
                text,
                null,
                null);
    }

    /** A paper ballot, from a row of the tellers' confirmed record. */
    public static SubmittedBallot onPaper(
            Box box, UUID voterId, String choice, Instant confirmedAt) {
        return new SubmittedBallot(
                box,
                voterId,
                choice,
                null,
                null,
                confirmedAt,
                Nonces.next(),
                null,
                null,
                false,
                null,
                null,
                null);
    }

    /** The same ballot, cast with the personal link of a mail. */
    public SubmittedBallot withLink() {
        return copy(voterId, request, traceparent, true, signature, holderId);
    }

    /** The same choice in the name of a member whose proxy this ballot's voter holds. */
    public SubmittedBallot forGiver(UUID giverId, @Nullable KeyedRequest keyed) {
        return copy(giverId, keyed, traceparent, byLink, signature, voterId);
    }

    /** The member who casts it: the voter, or the holder of their proxy. */
    public UUID senderId() {
        return holderId == null ? voterId : holderId;
    }

    public SubmittedBallot signedWith(WalletSignature checked) {
        return copy(voterId, request, traceparent, byLink, checked, holderId);
    }

    /** The same ballot, with an event that belongs to the trace of {@code step}. */
    public SubmittedBallot inTraceOf(TraceStep step) {
        return step.trace().map(TraceContext::traceparent).map(this::withTraceparent).orElse(this);
    }

    private SubmittedBallot withTraceparent(String parent) {
        return copy(voterId, request, parent, byLink, signature, holderId);
    }

    public BallotKey key() {
        return new BallotKey(box.proposalId(), voterId);
    }

    /** A ballot with the same content, nonce and time of receipt. */
    private SubmittedBallot copy(
            UUID voterId,
            @Nullable KeyedRequest request,
            @Nullable String traceparent,
            boolean byLink,
            @Nullable WalletSignature signature,
            @Nullable UUID holderId) {
        return new SubmittedBallot(
                box,
                voterId,
                choice,
                reason,
                reasonHash,
                receivedAt,
                nonce,
                request,
                traceparent,
                byLink,
                encrypted,
                signature,
                holderId);
    }
}
