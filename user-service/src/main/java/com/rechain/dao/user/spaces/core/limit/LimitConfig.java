package com.rechain.dao.user.spaces.core.limit;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Min;

/** The limits of spaces for which operators have set no other ones. */
@ConfigMapping(prefix = "dao.limits")
public interface LimitConfig {
    /** How many members a space can have. */
    @WithDefault("10000000")
    @Min(1)
    int members();

    /** How many proposals of a space can be undecided at the same time. */
    @WithDefault("100000")
    @Min(1)
    int openProposals();

    /** How many people can be invited to a space in 24 hours. */
    @WithDefault("1000000")
    @Min(1)
    int invitationsPerDay();
}
