package com.rechain.dao.platform.cache.response;

import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.request.IfNoneMatch;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Sends pre-serialised responses in the smallest encoding that the caller accepts, or answers 304
 * if the caller's copy is current (RFC 9110, 13.1.2).
 */
@ApplicationScoped
public class ConditionalResponses {
    /**
     * The header that lists what a response depends on. The edge drops the response when one of
     * these tags changes.
     */
    public static final String CACHE_TAG = "Cache-Tag";

    private final CurrentVertxRequest current;

    ConditionalResponses(CurrentVertxRequest current) {
        this.current = current;
    }

    /**
     * A public response. Shared caches may keep it briefly, or until one of {@code tags} is purged.
     */
    public Response.ResponseBuilder shared(
            PreparedResponse prepared, @Nullable String ifNoneMatch, Collection<String> tags) {
        Encoding encoding =
                prepared.encodingFor(
                        current.getCurrent().request().getHeader(HttpHeaders.ACCEPT_ENCODING));
        return buildResponse(prepared, encoding, ifNoneMatch)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.FOR_EVERYONE)
                .header(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING)
                .header(CACHE_TAG, String.join(",", tags));
    }

    /** A private response. It is not compressed, because its size could reveal secrets. */
    public Response.ResponseBuilder personal(
            PreparedResponse prepared, @Nullable String ifNoneMatch) {
        return buildResponse(prepared, Encoding.IDENTITY, ifNoneMatch)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.FOR_THE_CALLER);
    }

    /** A private response that no cache may store. */
    public Response.ResponseBuilder uncached(
            PreparedResponse prepared, @Nullable String ifNoneMatch) {
        return buildResponse(prepared, Encoding.IDENTITY, ifNoneMatch)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE);
    }

    private static Response.ResponseBuilder buildResponse(
            PreparedResponse prepared, Encoding encoding, @Nullable String ifNoneMatch) {
        String etag = encoding.tag(prepared.etag());
        if (IfNoneMatch.matches(ifNoneMatch, etag)) {
            return Response.notModified().header(HttpHeaders.ETAG, etag);
        }
        Response.ResponseBuilder whole =
                Response.ok(prepared.bytes(encoding), MediaType.APPLICATION_JSON_TYPE)
                        .header(HttpHeaders.ETAG, etag);
        return encoding == Encoding.IDENTITY
                ? whole
                : whole.header(HttpHeaders.CONTENT_ENCODING, encoding.token());
    }
}
