package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.client.SignedIn;
import java.util.List;
import java.util.UUID;

/** A vote of a space's members, outside a meeting. */
record OrdinaryVote(UUID proposal, List<SignedIn> voters) implements ChaosVote {
    @Override
    public String kind() {
        return "ordinary";
    }
}
