package com.rechain.dao.voting.casting;

import io.quarkus.security.identity.CurrentIdentityAssociation;
import io.smallrye.mutiny.Uni;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/** Authenticates the caller in advance, because a non-blocking method cannot wait for it. */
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
