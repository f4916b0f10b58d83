package com.rechain.dao.platform.http.auth;

import com.rechain.dao.platform.security.TokenFlaw;
import io.quarkus.security.UnauthorizedException;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.ContextNotActiveException;
import java.util.Optional;
import java.util.UUID;

/** Provides the caller of the current request. */
@ApplicationScoped
public class CurrentCaller {
    private static final String FLAW = "dao.token-flaw";

    private final SecurityIdentity identity;
    private final CurrentVertxRequest request;

    CurrentCaller(SecurityIdentity identity, CurrentVertxRequest request) {
        this.identity = identity;
        this.request = request;
    }

    static void recordFlaw(RoutingContext request, TokenFlaw flaw) {
        request.put(FLAW, flaw);
    }

    /** The caller, or empty if the request has no valid access token. */
    public Optional<Caller> find() {
        return identity.getPrincipal() instanceof Caller caller
                ? Optional.of(caller)
                : Optional.empty();
    }

    /**
     * The caller of a request that needs one.
     *
     * @throws UnauthorizedException (answered with 401) if there is none
     */
    public Caller require() {
        return find().orElseThrow(UnauthorizedException::new);
    }

    public Optional<UUID> userId() {
        return find().map(Caller::userId);
    }

    /**
     * Why the access token of this request was refused; empty if it was accepted or there was none.
     */
    public Optional<TokenFlaw> tokenFlaw() {
        try {
            return Optional.ofNullable(request.getCurrent()).map(context -> context.get(FLAW));
        } catch (ContextNotActiveException _) {
            return Optional.empty();
        }
    }
}
