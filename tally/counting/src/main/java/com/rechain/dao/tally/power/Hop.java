package com.rechain.dao.tally.power;

import java.util.UUID;

/** One step on the path of delegated weight: the delegate, and the delegation that led there. */
public record Hop(UUID delegateId, Scope scope, int basisPoints) {

    static Hop by(Delegation delegation) {
        return new Hop(delegation.delegateId(), delegation.scope(), delegation.basisPoints());
    }
}
