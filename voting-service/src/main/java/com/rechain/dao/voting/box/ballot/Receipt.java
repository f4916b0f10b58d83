package com.rechain.dao.voting.box.ballot;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.record.BallotLabel;
import com.rechain.dao.tally.record.BallotSignature;
import com.rechain.dao.tally.record.HolderBallot;
import com.rechain.dao.tally.record.RecordedBallot;
import java.math.BigInteger;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A voter's proof of the stored ballot. Its text is made once, stored with the ballot and always
 * sent as it was stored, so that its signature covers exactly this text.
 */
public record Receipt(
        UUID proposalId,
        UUID voterId,
        @Schema(description = "Counts the voter's ballots on this proposal, from 1") int revision,
        @Schema(ref = "Choice") String choice,
        @Schema(ref = "Sha256", description = "Of the reason, where there is one")
                @Nullable String reasonHash,
        @Schema(ref = "WholeNumber") BigInteger weight,
        @Schema(ref = "Sha256", description = "Of the proposal's frozen rules") String rulesHash,
        @Schema(
                        description =
                                "32 random hexadecimal digits, so that the choice cannot be guessed from the hash",
                        examples = "5f1c9be03a7d42f8a6c1de9470b2835e")
                String nonce,
        Instant castAt,
        @Schema(
                        ref = "Sha256",
                        description = "Of the receipt's other fields in canonical form (RFC 8785)")
                String ballotHash,
        @JsonInclude(JsonInclude.Include.NON_NULL)
                @Schema(
                        ref = "Sha256",
                        description =
                                "Of the bytes of the wallet's signature; only in a token vote")
                @Nullable String signatureHash,
        @JsonInclude(JsonInclude.Include.NON_NULL)
                @Schema(
                        ref = "WholeNumber",
                        description = "The block at which a contract wallet accepted the signature")
                @Nullable String signatureBlock,
        @JsonInclude(JsonInclude.Include.NON_NULL)
                @Schema(
                        description =
                                "The proxy holder who has cast it in the voter's name; only in a meeting")
                @Nullable UUID castBy) {

    public static Receipt of(SubmittedBallot cast, int revision, BigInteger weight) {
        WalletSignature signed = cast.signature();
        BallotSignature signature = signed == null ? null : signed.inReceipt();
        UUID holderId = cast.holderId();
        RecordedBallot ballot =
                new RecordedBallot(
                        cast.box().proposalId(),
                        cast.voterId(),
                        revision,
                        cast.choice(),
                        cast.reasonHash(),
                        weight,
                        cast.box().rulesHash(),
                        cast.nonce(),
                        cast.receivedAt());
        return new Receipt(
                cast.box().proposalId(),
                cast.voterId(),
                revision,
                cast.choice(),
                cast.reasonHash(),
                weight,
                cast.box().rulesHash(),
                cast.nonce(),
                cast.receivedAt(),
                holderId == null ? ballot.hash(signature) : HolderBallot.hash(ballot, holderId),
                signature == null ? null : signature.hash(),
                signature == null || signature.block() == null
                        ? null
                        : signature.block().toString(),
                holderId);
    }

    /** The canonical receipt (RFC 8785), which is the body of the response. */
    public String canonical() {
        return castBy == null
                ? ballot().receipt(ballotHash, signature())
                : HolderBallot.receipt(ballot(), ballotHash, castBy);
    }

    private @Nullable BallotSignature signature() {
        return signatureHash == null
                ? null
                : new BallotSignature(
                        signatureHash,
                        signatureBlock == null ? null : Long.valueOf(signatureBlock));
    }

    /** The hash of the label record that precedes this ballot in the log. */
    public String labelHash() {
        return Sha256.hex(
                HolderBallot.label(
                        new BallotLabel(proposalId, voterId, revision, nonce, ballotHash), castBy));
    }

    /** The hashed part of the receipt, without the signature. */
    RecordedBallot ballot() {
        return new RecordedBallot(
                proposalId,
                voterId,
                revision,
                choice,
                reasonHash,
                weight,
                rulesHash,
                nonce,
                castAt);
    }
}
