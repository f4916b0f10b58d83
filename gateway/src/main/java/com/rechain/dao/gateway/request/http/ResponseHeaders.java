package com.rechain.dao.gateway.request.http;

import com.rechain.dao.gateway.request.http.header.DroppedHeaders;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;

/** Writes the headers that a caller receives: those of the service, and those of the gateway. */
public final class ResponseHeaders {
    private static final CharSequence ID = HttpHeaders.createOptimized(RequestHeaders.REQUEST_ID);
    private static final CharSequence NO_SNIFFING =
            HttpHeaders.createOptimized("X-Content-Type-Options");
    private static final CharSequence REFERRER = HttpHeaders.createOptimized("Referrer-Policy");
    private static final CharSequence FRAMES = HttpHeaders.createOptimized("X-Frame-Options");
    private static final CharSequence CONTENT_POLICY =
            HttpHeaders.createOptimized("Content-Security-Policy");
    private static final CharSequence TRANSPORT =
            HttpHeaders.createOptimized("Strict-Transport-Security");
    private static final CharSequence LOAD_NOTHING =
            HttpHeaders.createOptimized("default-src 'none'; frame-ancestors 'none'");
    private static final CharSequence NOSNIFF = HttpHeaders.createOptimized("nosniff");
    private static final CharSequence NO_REFERRER = HttpHeaders.createOptimized("no-referrer");
    private static final CharSequence DENY = HttpHeaders.createOptimized("DENY");
    private static final CharSequence NO_STORE = HttpHeaders.createOptimized("no-store");
    private static final CharSequence TWO_YEARS =
            HttpHeaders.createOptimized("max-age=63072000; includeSubDomains");

    private ResponseHeaders() {}

    /** Copies the headers of a service and adds the gateway's own. */
    public static void write(Call call, MultiMap from, MultiMap to) {
        DroppedHeaders.copyResponse(from, to);
        FramedCookies.partition(call.request().headers(), to);
        addMissing(call, to);
    }

    /** Adds the gateway's headers; those that {@code to} already has take precedence. */
    public static void addMissing(Call call, MultiMap to) {
        addFixed(to);
        if (isPersonal(call.request().headers(), to)) {
            addIfMissing(to, HttpHeaders.CACHE_CONTROL, NO_STORE);
        }
        addPerRequest(call, to);
    }

    /** Adds the headers that are the same in every response. */
    public static void addFixed(MultiMap to) {
        to.set(NO_SNIFFING, NOSNIFF);
        addIfMissing(to, REFERRER, NO_REFERRER);
        addIfMissing(to, FRAMES, DENY);
        addIfMissing(to, CONTENT_POLICY, LOAD_NOTHING);
    }

    /** Adds the headers that are specific to this request. */
    public static void addPerRequest(Call call, MultiMap to) {
        to.set(ID, call.requestId());
        if (call.isSecure()) {
            to.set(TRANSPORT, TWO_YEARS);
        }
        if (call.closesConnection()) {
            to.set(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        }
    }

    private static boolean isPersonal(MultiMap request, MultiMap response) {
        return request.contains(HttpHeaders.AUTHORIZATION)
                || request.contains(HttpHeaders.COOKIE)
                || response.contains(HttpHeaders.SET_COOKIE);
    }

    private static void addIfMissing(MultiMap to, CharSequence name, CharSequence value) {
        if (!to.contains(name)) {
            to.set(name, value);
        }
    }
}
