package com.rechain.dao.proposal.proposal.state;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.time.Instant;

/**
 * The waiting periods before an accepted proposal's actions run. Until {@code challengeEndsAt}
 * guardians can review them. They then wait until {@code eta}, and can be carried out in {@code
 * [eta, expiresAt)}.
 */
@Embeddable
public record Timelock(
        @Column(name = "challenge_ends_at") Instant challengeEndsAt,
        @Column(name = "eta") Instant eta,
        @Column(name = "expires_at") Instant expiresAt) {

    public boolean isOpenAt(Instant now) {
        return !now.isBefore(eta) && now.isBefore(expiresAt);
    }
}
