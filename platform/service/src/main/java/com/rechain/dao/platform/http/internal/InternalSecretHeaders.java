package com.rechain.dao.platform.http.internal;

import com.rechain.dao.platform.http.CurrentTrace;
import com.rechain.dao.platform.request.RequestIds;
import com.rechain.dao.platform.request.TraceContext;
import com.rechain.dao.platform.runtime.InternalConfig;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.MultivaluedMap;
import org.eclipse.microprofile.rest.client.ext.ClientHeadersFactory;

/** Adds the internal secret, the trace and the request id to calls between our services. */
@ApplicationScoped
public class InternalSecretHeaders implements ClientHeadersFactory {
    private final InternalConfig config;

    InternalSecretHeaders(InternalConfig config) {
        this.config = config;
    }

    @Override
    public MultivaluedMap<String, String> update(
            MultivaluedMap<String, String> incoming, MultivaluedMap<String, String> outgoing) {
        config.secret().ifPresent(secret -> outgoing.putSingle(InternalOnly.SECRET_HEADER, secret));
        CurrentTrace.find()
                .ifPresent(trace -> outgoing.putSingle(TraceContext.HEADER, trace.traceparent()));
        CurrentTrace.requestId().ifPresent(id -> outgoing.putSingle(RequestIds.HEADER, id));
        return outgoing;
    }
}
