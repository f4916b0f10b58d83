package com.rechain.dao.gateway.admission.rate;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMin;

/** How many requests one caller may send. */
@ConfigMapping(prefix = "dao.gateway.rate-limits")
public interface RateLimitsConfig {
    /** Multiplies all limits of callers. Load tests from one machine need about 1000. */
    @WithDefault("1")
    @Min(1)
    @Max(100_000)
    int factor();

    /** How long a request may wait for other requests of its account; after that 429. */
    @WithDefault("PT40S")
    @DurationMin(millis = 10)
    Duration longestWait();

    /**
     * Reads of signed-in callers, and pages of ballots or of an electorate, in a minute, for one
     * account or program.
     */
    @WithDefault("3000")
    @Min(1)
    int readsPerAccount();

    /**
     * Reads of signed-in callers, and pages of ballots or of an electorate, in a minute, for one
     * network address.
     */
    @WithDefault("60000")
    @Min(1)
    int readsPerAddress();

    /** Searches in a minute, for one account or program. */
    @WithDefault("300")
    @Min(1)
    int searchesPerAccount();

    /** Searches in a minute, for one network address. */
    @WithDefault("6000")
    @Min(1)
    int searchesPerAddress();

    /**
     * Exports and imports of whole lists, with their previews, in a minute, for one account or
     * program.
     */
    @WithDefault("120")
    @Min(1)
    int filesPerAccount();

    /**
     * Exports and imports of whole lists, with their previews, in a minute, for one network
     * address.
     */
    @WithDefault("1200")
    @Min(1)
    int filesPerAddress();

    /** Writes without a limit of their own, in a minute, for one account or program. */
    @WithDefault("1200")
    @Min(1)
    int writesPerAccount();

    /** Writes without a limit of their own, in a minute, for one network address. */
    @WithDefault("12000")
    @Min(1)
    int writesPerAddress();

    /**
     * New or published proposals and new or edited comments in a minute, for one account or
     * program.
     */
    @WithDefault("120")
    @Min(1)
    int postsPerAccount();

    /**
     * New or published proposals and new or edited comments in a minute, for one network address.
     */
    @WithDefault("3000")
    @Min(1)
    int postsPerAddress();

    /** Changed or withdrawn ballots in a minute, for one account or program. */
    @WithDefault("600")
    @Min(1)
    int ballotChangesPerAccount();

    /** Changed or withdrawn ballots in a minute, for one network address. */
    @WithDefault("12000")
    @Min(1)
    int ballotChangesPerAddress();

    /**
     * Signed ballots with a false signature or without a vote in a minute, for one network address.
     */
    @WithDefault("600")
    @Min(1)
    int refusedSignaturesPerAddress();

    /** New spaces in an hour, for one account or program. */
    @WithDefault("60")
    @Min(1)
    int spacesPerAccount();

    /** New spaces in an hour, for one network address. */
    @WithDefault("1000")
    @Min(1)
    int spacesPerAddress();
}
