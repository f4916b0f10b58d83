package com.rechain.dao.gateway.request.route;

import io.vertx.core.http.HttpMethod;
import java.util.Set;

/**
 * A set of public paths and the service that they belong to.
 *
 * @param template path segments; {@code *} matches one segment, {@code **} at the end matches any
 *     number, also none
 * @param methods the methods that it supports
 * @param priority how early it is served under overload
 * @param shared whether callers may share a response, as far as its headers allow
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

    /** The same route with another priority. */
    public Route with(Priority other) {
        return new Route(template, service, traffic, methods, other, shared);
    }

    /** The same route, whose responses are never shared, and whose requests arrive unchanged. */
    Route unshared() {
        return new Route(template, service, traffic, methods, priority, false);
    }

    /** The kind of requests with {@code method}: only those with a file are uploads. */
    public Traffic trafficOf(HttpMethod method) {
        return traffic == Traffic.UPLOAD && method != HttpMethod.POST && method != HttpMethod.PATCH
                ? Traffic.PLAIN
                : traffic;
    }

    /** The priority of {@code method}: reads come after writes. */
    public Priority priorityOf(HttpMethod method) {
        return priority == Priority.OTHER && (method == HttpMethod.GET || method == HttpMethod.HEAD)
                ? Priority.LIST
                : priority;
    }
}
