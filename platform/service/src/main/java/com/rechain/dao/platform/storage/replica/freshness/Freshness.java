package com.rechain.dao.platform.storage.replica.freshness;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import io.quarkus.security.AuthenticationFailedException;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.ContextNotActiveException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongFunction;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

/** Determines how fresh data must be, so that the current caller reads their own writes. */
@ApplicationScoped
public class Freshness {
    private static final String LAST_WRITE = Freshness.class.getName();

    private final CurrentVertxRequest current;
    private final CurrentCaller caller;
    private final CallerWriteTimes writes;
    private final String service;
    private final PrimaryTime time;

    Freshness(
            CurrentVertxRequest current,
            CurrentCaller caller,
            CallerWriteTimes writes,
            @ConfigProperty(name = "quarkus.application.name") String service,
            PrimaryTime time) {
        this.time = time;
        this.current = current;
        this.caller = caller;
        this.writes = writes;
        this.service = service;
    }

    /**
     * The time, in microseconds, up to which the response must include all commits: the caller's
     * last write or the time in its freshness token, whichever is later. 0 outside a request.
     */
    public long required() {
        RoutingContext request = request();
        if (request == null) {
            return 0;
        }
        long asked =
                FreshnessToken.required(
                        request.request().headers().getAll(FreshnessToken.HEADER), service);
        return Math.max(asked, lastWrite(request).micros());
    }

    /**
     * Whether the caller may have written something recently that this instance does not know
     * about.
     */
    public boolean isUncertain() {
        RoutingContext request = request();
        return request != null && !lastWrite(request).certain();
    }

    /**
     * Reads a cache with the freshness that the current request needs. If the caller's last write
     * is unknown, this forces a load from the primary, unless the primary is down too.
     *
     * @param read is given the instant up to which its result must include all commits
     */
    public <T> T fromCache(LongFunction<T> read) {
        if (isUncertain()) {
            try {
                return read.apply(Math.max(required(), time.latest()));
            } catch (ProblemException e) {
                if (!e.problem().code().equals(PlatformProblem.UNAVAILABLE.code())) {
                    throw e;
                }
            }
        }
        return read.apply(required());
    }

    /** The signed-in caller; empty if the token is not valid. */
    Optional<UUID> caller() {
        try {
            return caller.userId();
        } catch (AuthenticationFailedException _) {
            return Optional.empty();
        }
    }

    /** Looked up once per request, and only for signed-in callers. */
    private LastWrite lastWrite(RoutingContext request) {
        LastWrite known = request.get(LAST_WRITE);
        if (known == null) {
            known = caller().map(writes::lastWriteOf).orElse(LastWrite.NONE);
            request.put(LAST_WRITE, known);
        }
        return known;
    }

    private @Nullable RoutingContext request() {
        try {
            return current.getCurrent();
        } catch (ContextNotActiveException _) {
            return null;
        }
    }
}
