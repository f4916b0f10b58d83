package com.rechain.dao.gateway.content.cache;

import com.rechain.dao.gateway.content.cache.purge.PurgeHistory;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.ResponseHeaders;
import com.rechain.dao.gateway.request.http.header.DroppedHeaders;
import com.rechain.dao.platform.request.Etags;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.util.Map;

/** Prepares a response once when it is stored, so that sending it only copies the headers. */
final class PreparedResponses {
    static final CharSequence CACHE_STATUS = HttpHeaders.createOptimized("Cache-Status");

    private static final CharSequence CACHE_TAG = HttpHeaders.createOptimized("Cache-Tag");
    private static final int NOT_MODIFIED = 304;
    private static final CharSequence[] AGES = new CharSequence[60];

    static {
        for (int i = 0; i < AGES.length; i++) {
            AGES[i] = HttpHeaders.createOptimized(Integer.toString(i));
        }
    }

    private PreparedResponses() {}

    /** Builds the stored form of a service's response, with the headers that callers get. */
    static CachedResponse.Content prepare(int status, MultiMap headers, Buffer body) {
        MultiMap passed = MultiMap.caseInsensitiveMultiMap();
        DroppedHeaders.copyResponse(headers, passed);
        ResponseHeaders.addFixed(passed);
        passed.remove(HttpHeaders.AGE);
        if (status == 200 && !passed.contains(HttpHeaders.ETAG)) {
            passed.set(HttpHeaders.ETAG, Etags.of(body.getBytes()));
        }
        passed.set(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
        MultiMap full = optimized(passed);
        String etag = passed.contains(HttpHeaders.ETAG) ? passed.get(HttpHeaders.ETAG) : "";
        String[] tags = PurgeHistory.tags(String.join(",", headers.getAll(CACHE_TAG)));
        return new CachedResponse.Content(status, full, withoutBody(full), body, etag, tags);
    }

    /** Sends {@code stored} to {@code call}, or 304 if the copy of the caller is current. */
    static void write(Call call, CachedResponse stored, CharSequence cacheStatus, long now) {
        HttpServerResponse response = call.response();
        CachedResponse.Content content = stored.content();
        String ifNoneMatch = call.request().getHeader(HttpHeaders.IF_NONE_MATCH);
        boolean notModified = ifNoneMatch != null && stored.matches(ifNoneMatch);
        MultiMap to = response.headers();
        to.setAll(notModified ? content.notModifiedHeaders() : content.headers());
        to.set(HttpHeaders.AGE, age(stored.age(now)));
        to.set(CACHE_STATUS, cacheStatus);
        ResponseHeaders.addPerRequest(call, to);
        response.setStatusCode(notModified ? NOT_MODIFIED : content.status());
        if (notModified) {
            response.end();
        } else {
            response.end(content.body());
        }
        GatewayResponses.closeIfLast(call);
    }

    private static CharSequence age(long seconds) {
        int whole = (int) Math.max(0, Math.min(Integer.MAX_VALUE, seconds));
        return whole < AGES.length ? AGES[whole] : Integer.toString(whole);
    }

    private static MultiMap withoutBody(MultiMap full) {
        MultiMap head = MultiMap.caseInsensitiveMultiMap();
        head.setAll(full);
        head.remove(HttpHeaders.CONTENT_LENGTH);
        head.remove(HttpHeaders.CONTENT_TYPE);
        head.remove(HttpHeaders.CONTENT_ENCODING);
        return head;
    }

    /** The same headers, encoded for sending. */
    private static MultiMap optimized(MultiMap from) {
        MultiMap to = MultiMap.caseInsensitiveMultiMap();
        for (Map.Entry<String, String> field : from) {
            to.add(
                    HttpHeaders.createOptimized(field.getKey()),
                    HttpHeaders.createOptimized(field.getValue()));
        }
        return to;
    }
}
