package com.rechain.dao.gateway.request.http.header;

import com.rechain.dao.platform.encoding.Digests;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.Base64;

/** Creates entity tags (RFC 9110, 8.8.3) for responses that have none. */
public final class EntityTags {
    private static final int KEPT_BYTES = 15;

    private EntityTags() {}

    /** A strong tag for {@code body}: equal tags mean equal bytes. */
    public static String of(Buffer body) {
        byte[] digest = Digests.sha256().digest(body.getBytes());
        byte[] kept = Arrays.copyOf(digest, KEPT_BYTES);
        return '"' + Base64.getUrlEncoder().withoutPadding().encodeToString(kept) + '"';
    }
}
