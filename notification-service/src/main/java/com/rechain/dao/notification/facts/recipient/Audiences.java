package com.rechain.dao.notification.facts.recipient;

import com.rechain.dao.notification.facts.copy.KnownProposal;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Finds the audience of a vote. The electorate has the lowest priority, so it is the default. */
@ApplicationScoped
public class Audiences {
    private final List<Audience> all;

    Audiences(@All List<Audience> all) {
        this.all = all;
    }

    public Audience of(KnownProposal vote) {
        return all.stream().filter(one -> one.appliesTo(vote.kind())).findFirst().orElseThrow();
    }
}
