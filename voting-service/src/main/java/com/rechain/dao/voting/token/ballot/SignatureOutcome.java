package com.rechain.dao.voting.token.ballot;

import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.WalletSignature;

/** The outcome of checking a ballot's signature. */
public sealed interface SignatureOutcome {
    record Valid(WalletSignature signature) implements SignatureOutcome {}

    /** Neither the voter's key nor the voter's contract has signed this ballot. */
    record Invalid() implements SignatureOutcome {}

    /** No node was called, because the ballot is already stored or would be refused anyway. */
    record Skipped(CastOutcome outcome) implements SignatureOutcome {}

    /** Too many signatures wait for their check. */
    record Busy() implements SignatureOutcome {}

    /** No node has answered in time. */
    record Unavailable() implements SignatureOutcome {}

    /** The outcome's name in metrics. */
    default String label() {
        return switch (this) {
            case Valid(WalletSignature signature) -> signature.block() == null ? "key" : "contract";
            case Invalid _ -> "invalid";
            case Skipped _ -> "skipped";
            case Busy _ -> "busy";
            case Unavailable _ -> "unavailable";
        };
    }
}
