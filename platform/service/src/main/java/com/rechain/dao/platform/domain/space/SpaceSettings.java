package com.rechain.dao.platform.domain.space;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One version of a space's settings, as user-service stores it. Versions never change.
 *
 * @param version counts the changes; 0 if nothing was ever set
 * @param sha256 the hash over the canonical JSON of the settings
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record SpaceSettings(long version, String sha256, Content settings) {
    /** The settings that are read here. user-service may send more. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Content(
            Proposing proposing,
            SignOffs signOffs,
            Timelock timelock,
            @Nullable JsonNode defaultRules) {}

    /**
     * The conditions and limits for publishing proposals.
     *
     * @param actionsRole the lowest role that may publish a proposal with actions; null means OWNER
     * @param threshold the own weight that an author needs immediately before publishing, in
     *     decimal digits
     * @param openPerAuthor how many undecided proposals an author may have; null means any number
     * @param perAuthorPerDay how many proposals an author may publish in 24 hours; null means any
     *     number
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Proposing(
            SpaceRole role,
            @Nullable SpaceRole actionsRole,
            String threshold,
            @Nullable Integer openPerAuthor,
            @Nullable Integer perAuthorPerDay) {
        /** The lowest role that may publish a proposal with actions. */
        public SpaceRole actingRole() {
            return actionsRole == null ? SpaceRole.OWNER : actionsRole;
        }

        /** The threshold as a number. */
        public BigInteger leastWeight() {
            return new BigInteger(threshold);
        }
    }

    /** How many other members must sign a proposal before the vote, and their lowest role. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record SignOffs(int count, SpaceRole role) {}

    /**
     * How long the actions of an accepted proposal wait, and who may veto them.
     *
     * @param challengeSeconds the period for objections after the decision
     * @param minDelaySeconds the least further wait before the actions are carried out
     * @param graceSeconds how long after that they can still be carried out
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Timelock(
            long challengeSeconds,
            long minDelaySeconds,
            long graceSeconds,
            Set<SpaceRole> vetoRoles) {}
}
