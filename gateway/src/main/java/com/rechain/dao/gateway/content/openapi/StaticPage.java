package com.rechain.dao.gateway.content.openapi;

import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.LocalPage;
import com.rechain.dao.platform.encoding.Digests;
import com.rechain.dao.platform.request.IfNoneMatch;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A page that is the same for all callers and does not change while the process runs. */
final class StaticPage implements LocalPage {
    private static final CharSequence POLICY =
            HttpHeaders.createOptimized("Content-Security-Policy");

    /** A CSP that allows loading only from this host, plus the pages' inline styles. */
    private static final String ONLY_THIS_HOST =
            "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:;"
                    + " object-src 'none'; base-uri 'none'; frame-ancestors 'none'";

    private final String type;
    private final byte[] content;
    private final String etag;
    private final @Nullable String policy;

    private StaticPage(String type, byte[] content, @Nullable String policy) {
        this.type = type;
        this.content = content;
        this.policy = policy;
        this.etag = '"' + sha256(content) + '"';
    }

    /** Creates a page for API clients, without a content security policy. */
    static StaticPage data(String type, byte[] content) {
        return new StaticPage(type, content, null);
    }

    /** Content for browsers, with a content security policy. */
    static StaticPage document(String type, byte[] content) {
        return new StaticPage(type, content, ONLY_THIS_HOST);
    }

    @Override
    public void respond(Call call) {
        MultiMap headers = call.response().headers();
        headers.set(HttpHeaders.ETAG, etag);
        headers.set(HttpHeaders.CACHE_CONTROL, "no-cache");
        if (policy != null) {
            headers.set(POLICY, policy);
        }
        String ifNoneMatch = call.request().getHeader(HttpHeaders.IF_NONE_MATCH);
        if (IfNoneMatch.matches(ifNoneMatch, etag)) {
            GatewayResponses.send(call, 304, new byte[0]);
        } else {
            headers.set(HttpHeaders.CONTENT_TYPE, type);
            GatewayResponses.send(call, 200, content);
        }
    }

    private static String sha256(byte[] content) {
        byte[] hash = Digests.sha256().digest(content);
        return HexFormat.of().formatHex(hash, 0, 16);
    }
}
