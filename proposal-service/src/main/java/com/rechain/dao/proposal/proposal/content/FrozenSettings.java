package com.rechain.dao.proposal.proposal.content;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.space.SpaceSettings;
import com.rechain.dao.proposal.proposal.state.Timelock;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the space for signing and execution, frozen when a proposal is published. Later
 * changes of the settings do not apply to it.
 *
 * @param settingsHash SHA-256 over the canonical JSON of the space's settings
 * @param challengeSeconds the first waiting period after the result
 * @param delaySeconds the wait after that: the author's request, or the space's minimum if longer
 * @param graceSeconds how long the actions can then be carried out before they expire
 * @param vetoRoles who may veto the actions
 * @param signOffs how many other members must sign before the vote
 * @param signRole the lowest role that may sign
 */
public record FrozenSettings(
        long settingsVersion,
        String settingsHash,
        long challengeSeconds,
        long delaySeconds,
        long graceSeconds,
        Set<SpaceRole> vetoRoles,
        int signOffs,
        SpaceRole signRole) {
    public FrozenSettings {
        vetoRoles = Set.copyOf(vetoRoles);
    }

    /** Freezes the signing and timelock values of {@code settings}. */
    public static FrozenSettings of(SpaceSettings settings) {
        SpaceSettings.Timelock timelock = settings.settings().timelock();
        return new FrozenSettings(
                settings.version(),
                settings.sha256(),
                timelock.challengeSeconds(),
                timelock.minDelaySeconds(),
                timelock.graceSeconds(),
                timelock.vetoRoles(),
                settings.settings().signOffs().count(),
                settings.settings().signOffs().role());
    }

    /** These settings with the delay that the author requested, if that is longer. */
    public FrozenSettings withDelay(@Nullable Long wanted) {
        return new FrozenSettings(
                settingsVersion,
                settingsHash,
                challengeSeconds,
                wanted == null ? delaySeconds : Math.max(delaySeconds, wanted),
                graceSeconds,
                vetoRoles,
                signOffs,
                signRole);
    }

    /** The timelock after a vote that was decided at {@code decidedAt}. */
    public Timelock timelockFrom(Instant decidedAt) {
        Instant challengeEndsAt = decidedAt.plus(Duration.ofSeconds(challengeSeconds));
        Instant eta = challengeEndsAt.plus(Duration.ofSeconds(delaySeconds));
        return new Timelock(challengeEndsAt, eta, eta.plus(Duration.ofSeconds(graceSeconds)));
    }
}
