package com.rechain.dao.platform.http.internal;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.runtime.InternalConfig;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;

/**
 * Answers 404 to callers without the internal secret, for resources that are marked {@link
 * InternalOnly}.
 */
@Provider
@InternalOnly
public class InternalOnlyFilter implements ContainerRequestFilter {
    // Read at the first request, because filters are created before the run-time configuration
    // exists.
    private final Instance<InternalConfig> config;

    InternalOnlyFilter(Instance<InternalConfig> config) {
        this.config = config;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        String offered = request.getHeaderString(InternalOnly.SECRET_HEADER);
        // A caller with a wrong secret must not learn that the resource exists.
        if (!InternalSecret.matches(config.get(), offered)) {
            request.abortWith(
                    ProblemResponses.of(
                            PlatformProblem.NOT_FOUND.with("There is nothing at this address.")));
        }
    }
}
