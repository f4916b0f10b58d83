package com.rechain.dao.proposal;

import com.rechain.dao.platform.runtime.production.ProductionCheck;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;

/** Warns in production if votes may be so short that members miss them. */
@ApplicationScoped
public class VotingPeriodCheck implements ProductionCheck {
    private static final Duration SHORTEST = Duration.ofMinutes(1);

    private final ProposalConfig config;

    VotingPeriodCheck(ProposalConfig config) {
        this.config = config;
    }

    @Override
    public List<Finding> findings() {
        return config.minVotingPeriod().compareTo(SHORTEST) < 0
                ? List.of(
                        Finding.warnUnlessTrial(
                                "dao.proposal.min-voting-period ("
                                        + config.minVotingPeriod()
                                        + ") is shorter than a minute: a vote may end before members notice it"))
                : List.of();
    }
}
