package com.rechain.dao.voting.casting;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import org.jboss.resteasy.reactive.server.spi.ResteasyReactiveResourceInfo;
import org.jboss.resteasy.reactive.server.spi.ServerMessageBodyReader;
import org.jboss.resteasy.reactive.server.spi.ServerRequestContext;

/**
 * Reads ballots from requests. It implements RESTEasy's own reader interface, because with a
 * standard reader (even for a byte array) RESTEasy parses the method's annotations on every
 * request.
 */
@Provider
@Consumes(MediaType.APPLICATION_JSON)
public class BallotRequestReader implements ServerMessageBodyReader<BallotRequest> {
    @Override
    public boolean isReadable(
            Class<?> type, Type generic, ResteasyReactiveResourceInfo method, MediaType media) {
        return type == BallotRequest.class;
    }

    @Override
    public boolean isReadable(
            Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
        return type == BallotRequest.class;
    }

    @Override
    public BallotRequest readFrom(
            Class<BallotRequest> type, Type generic, MediaType media, ServerRequestContext request)
            throws IOException {
        return BallotRequest.read(request.getInputStream().readAllBytes());
    }

    @Override
    public BallotRequest readFrom(
            Class<BallotRequest> type,
            Type generic,
            Annotation[] annotations,
            MediaType media,
            MultivaluedMap<String, String> headers,
            InputStream body)
            throws IOException {
        return BallotRequest.read(body.readAllBytes());
    }
}
