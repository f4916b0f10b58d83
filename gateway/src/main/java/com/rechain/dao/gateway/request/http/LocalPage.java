package com.rechain.dao.gateway.request.http;

import io.vertx.core.http.HttpMethod;
import java.util.Set;

/** A page that the gateway serves itself. Must not block. */
@FunctionalInterface
public interface LocalPage {
    void respond(Call call);

    /** The methods that it supports. Requests with others get 405. */
    default Set<HttpMethod> methods() {
        return Set.of(HttpMethod.GET, HttpMethod.HEAD);
    }
}
