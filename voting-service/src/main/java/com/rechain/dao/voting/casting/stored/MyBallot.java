package com.rechain.dao.voting.casting.stored;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.voting.box.ballot.CurrentBallot;
import com.rechain.dao.voting.box.ballot.Receipt;
import java.math.BigInteger;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A voter's current ballot, with the receipt as it was sent. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record MyBallot(
        UUID proposalId,
        UUID voterId,
        @Schema(description = "Counts the voter's ballots on this proposal, from 1") int revision,
        @JsonRawValue @Schema(ref = "Choice") String choice,
        @Nullable String reason,
        @Schema(ref = "WholeNumber", description = "The weight that it has now") String weight,
        @Schema(
                        ref = "WholeNumber",
                        description =
                                "The weight that it had when it was cast; more than weight if delegators have voted since")
                String castWeight,
        @Schema(ref = "Sha256", description = "The SHA-256 of the ballot as it was recorded")
                String ballotHash,
        Instant castAt,
        @JsonRawValue @Schema(implementation = Receipt.class) String receipt,
        @Schema(description = "The signature of the receipt, by a key of /log/keys")
                String receiptSignature,
        @Schema(
                        description =
                                "The fingerprint of the log's key; null for a ballot from before the log")
                @Nullable String keyFingerprint) {

    public CurrentBallot current() {
        return new CurrentBallot(
                revision,
                choice,
                reason == null ? null : Sha256.hex(reason),
                new BigInteger(weight),
                castAt,
                receipt);
    }
}
