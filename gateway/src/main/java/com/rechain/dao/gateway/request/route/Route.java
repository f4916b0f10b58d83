package com.rechain.dao.gateway.request.route;

import io.vertx.core.http.HttpMethod;
import java.util.Set;

/**
 * A set of public paths and the service that they belong to.
 *
 * @param template path segments; {@code *} matches one segment, and a final {@code **} matches zero
 *     or more
 * @param methods the methods that the route supports
 * @param priority the route's priority under overload
 * @param shared whether the micro-cache may share a response between callers, if its headers allow
 */
public record Route(
        String template,
        Service service,
        Traffic traffic,
        Set<HttpMethod> methods,
        Priority priority,
        boolean shared) {
    public Route {
        methods = Set.copyOf(methods);
    }

    /** A route with the normal priority. */
    public Route(String template, Service service, Traffic traffic, Set<HttpMethod> methods) {
        this(template, service, traffic, methods, Priority.OTHER, traffic == Traffic.PLAIN);
    }

    public Route with(Priority other) {
        return new Route(template, service, traffic, methods, other, shared);
    }

    /** A copy that bypasses the micro-cache, so the service gets the caller's headers. */
    Route unshared() {
        return new Route(template, service, traffic, methods, priority, false);
    }

    /** The traffic kind for {@code method}; only POST and PATCH count as uploads. */
    public Traffic trafficOf(HttpMethod method) {
        return traffic == Traffic.UPLOAD && method != HttpMethod.POST && method != HttpMethod.PATCH
                ? Traffic.PLAIN
                : traffic;
    }

    /** The priority for {@code method}: on normal routes, reads rank below writes. */
    public Priority priorityOf(HttpMethod method) {
        return priority == Priority.OTHER && (method == HttpMethod.GET || method == HttpMethod.HEAD)
                ? Priority.LIST
                : priority;
    }
}
