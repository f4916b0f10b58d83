package com.rechain.dao.voting.token.ballot;

import com.rechain.dao.voting.box.kind.ForVoteKind;
import com.rechain.dao.voting.box.token.SignatureConfig;
import com.rechain.dao.voting.box.token.TokenKind;
import com.rechain.dao.voting.counting.closing.VoteEnding;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;

/**
 * Delays the count of a token vote, because a blockchain node may still be checking a signature.
 */
@ApplicationScoped
@ForVoteKind(TokenKind.class)
class TokenEnding implements VoteEnding {
    private final SignatureConfig signatures;

    TokenEnding(SignatureConfig signatures) {
        this.signatures = signatures;
    }

    @Override
    public Duration extraGrace() {
        return signatures.deadline();
    }
}
