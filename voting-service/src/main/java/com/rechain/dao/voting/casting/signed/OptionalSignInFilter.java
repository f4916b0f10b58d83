package com.rechain.dao.voting.casting.signed;

import io.quarkus.security.identity.CurrentIdentityAssociation;
import io.smallrye.mutiny.Uni;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/** Identifies the caller before a method runs that must not block for it. */
public class OptionalSignInFilter {
    private final CurrentIdentityAssociation identity;

    OptionalSignInFilter(CurrentIdentityAssociation identity) {
        this.identity = identity;
    }

    @OptionalSignIn
    @ServerRequestFilter
    public Uni<Void> identify() {
        return identity.getDeferredIdentity()
                .invoke(caller -> identity.setIdentity(caller))
                .replaceWithVoid();
    }
}
