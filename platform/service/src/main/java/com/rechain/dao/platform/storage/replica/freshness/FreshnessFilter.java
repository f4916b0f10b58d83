package com.rechain.dao.platform.storage.replica.freshness;

import com.rechain.dao.platform.storage.clock.PrimaryTime;
import io.quarkus.runtime.BlockingOperationControl;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Adds the commit time (a freshness token) to the response of every successful write, and records
 * the caller's write, so that later reads include it. Runs after the resource, so after the commit
 * of its transaction.
 */
@Provider
public class FreshnessFilter implements ContainerResponseFilter {

    private static final Set<String> READS =
            Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    private final PrimaryTime time;
    private final Freshness freshness;
    private final CallerWriteTimes writes;
    private final String service;

    FreshnessFilter(
            PrimaryTime time,
            Freshness freshness,
            CallerWriteTimes writes,
            @ConfigProperty(name = "quarkus.application.name") String service) {
        this.time = time;
        this.freshness = freshness;
        this.writes = writes;
        this.service = service;
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (READS.contains(request.getMethod()) || response.getStatus() / 100 != 2) {
            return;
        }
        // A resource that responds on the event loop records the write and sets the header itself.
        if (response.getHeaderString(FreshnessToken.HEADER) == null) {
            long committed = time.latest();
            response.getHeaders()
                    .putSingle(FreshnessToken.HEADER, FreshnessToken.of(service, committed));
            freshness
                    .caller()
                    .map(caller -> writes.recordWrite(caller, committed))
                    .filter(_ -> BlockingOperationControl.isBlockingAllowed())
                    .ifPresent(CompletableFuture::join);
        }
    }
}
