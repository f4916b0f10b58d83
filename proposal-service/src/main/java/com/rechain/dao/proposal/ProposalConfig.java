package com.rechain.dao.proposal;

import com.rechain.dao.platform.domain.space.SpaceRole;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** The configuration of proposals: {@code dao.proposal.*}. */
@ConfigMapping(prefix = "dao.proposal")
public interface ProposalConfig {
    /** The shortest time between start and end of a vote. */
    @NotNull
    @WithDefault("PT1M")
    Duration minVotingPeriod();

    /** The longest time between start and end of a vote. */
    @NotNull
    @WithDefault("P366D")
    Duration maxVotingPeriod();

    /** How far ahead a start may be set. */
    @NotNull
    @WithDefault("P366D")
    Duration maxLeadTime();

    /** The lowest role that may write proposals in a space. */
    @NotNull
    @WithDefault("MEMBER")
    SpaceRole proposingRole();

    /** The scheduler that announces starts. */
    Scheduler scheduler();

    /** How the actions of proposals are carried out. */
    Execution execution();

    /** The webhooks that proposals send. */
    Webhook webhook();

    /** The caches of public reads. */
    Cache cache();

    /** How starts are announced. */
    interface Scheduler {
        /** How often each instance looks for proposals whose vote has begun. */
        @NotNull
        @WithDefault("PT1S")
        Duration every();

        /** How many starts are announced in one transaction. */
        @Min(1)
        @Max(1_000)
        @WithDefault("100")
        int batch();
    }

    /** How actions are carried out. */
    interface Execution {
        /** How long an instance reserves a proposal while it carries out one of its actions. */
        @NotNull
        @WithDefault("PT1M")
        Duration lease();

        /** How often an action is tried before an admin has to retry it. */
        @Min(1)
        @Max(100)
        @WithDefault("5")
        int tries();

        /** The delay between a failure and the next try. It doubles with each failure. */
        @NotNull
        @WithDefault("PT5S")
        Duration backoff();

        /** For how many proposals an instance carries out actions at the same time. */
        @Min(1)
        @Max(64)
        @WithDefault("4")
        int parallel();
    }

    /** How webhooks are sent. */
    interface Webhook {
        /**
         * The secret from which the signing key of each space is derived, at least 32 characters.
         * Without it no webhooks are sent.
         */
        Optional<@Size(min = 32) String> secret();

        /** Hosts that webhooks may reach without TLS. */
        Optional<Set<String>> plainHosts();

        /** Hosts that webhooks may reach although their addresses are not public. */
        Optional<Set<String>> privateHosts();

        /** How long to wait for the response of a webhook's receiver. */
        @NotNull
        @WithDefault("PT10S")
        Duration timeout();
    }

    /** How cached responses are kept. */
    interface Cache {
        /** After this time a cached response is built again, even if nothing has invalidated it. */
        @NotNull
        @WithDefault("PT30S")
        Duration ttl();

        /** The size limit of each cache of public reads, in bytes per process. */
        @Min(1)
        @WithDefault("16777216")
        long maximumBytes();
    }
}
