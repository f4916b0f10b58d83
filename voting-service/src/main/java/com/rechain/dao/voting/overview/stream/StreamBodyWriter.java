package com.rechain.dao.voting.overview.stream;

import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.Provider;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveResourceInfo;
import org.jboss.resteasy.reactive.server.spi.ServerMessageBodyWriter;
import org.jboss.resteasy.reactive.server.spi.ServerRequestContext;

/**
 * Begins a stream instead of writing a body. The response stays open after the request has been
 * handled, so an open stream needs no thread. Only RESTEasy's own writer interface allows this.
 */
@Provider
@Produces(MediaType.SERVER_SENT_EVENTS)
public class StreamBodyWriter implements ServerMessageBodyWriter<AdmittedStream> {
    @Override
    public boolean isWriteable(
            Class<?> type, Type generic, ResteasyReactiveResourceInfo method, MediaType media) {
        return type == AdmittedStream.class;
    }

    @Override
    public boolean isWriteable(
            Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
        return type == AdmittedStream.class;
    }

    @Override
    public void writeResponse(AdmittedStream stream, Type generic, ServerRequestContext request) {
        stream.begin();
    }

    @Override
    public void writeTo(
            AdmittedStream stream,
            Class<?> type,
            Type generic,
            Annotation[] annotations,
            MediaType media,
            MultivaluedMap<String, Object> headers,
            OutputStream body) {
        throw new IllegalStateException("A stream cannot be written to a buffer");
    }
}
