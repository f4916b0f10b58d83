package com.rechain.dao.perf.bench.trial;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.load.PlannedRequest;
import java.util.List;
import java.util.UUID;

/**
 * Requests that cast ballots: each member votes once on each proposal, then changes the ballots.
 */
public final class BallotRequests {
    private final List<SignedIn> members;
    private final List<UUID> proposals;
    private long sent;

    public BallotRequests(List<SignedIn> members, List<UUID> proposals) {
        this.members = List.copyOf(members);
        this.proposals = List.copyOf(proposals);
    }

    /**
     * The next ballot. Counts across loads, so that no ballot is sent twice unchanged.
     *
     * @param ignored the request's number within its load
     */
    public PlannedRequest next(long ignored) {
        long n = sent++;
        SignedIn voter = members.get((int) (n % members.size()));
        UUID proposal = proposals.get((int) (n / members.size() % proposals.size()));
        long pairs = (long) members.size() * proposals.size();
        String choice = "{\"choice\":" + (1 + (n % pairs + n / pairs) % 3) + "}";
        return PlannedRequest.put(
                "/api/v1/proposals/" + proposal + "/ballot", voter.accessToken(), choice);
    }
}
