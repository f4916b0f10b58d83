package com.rechain.dao.platform.request;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.encoding.Digests;
import java.util.Arrays;

/**
 * Makes strong entity tags (RFC 9110, 8.8.3) from a digest of the bytes: equal tags mean equal
 * bytes.
 */
public final class Etags {
    private static final int KEPT_BYTES = 15;

    private Etags() {}

    /** The tag of {@code bytes}, with its quotes. */
    public static String of(byte[] bytes) {
        byte[] digest = Digests.sha256().digest(bytes);
        byte[] kept = Arrays.copyOf(digest, KEPT_BYTES);
        return '"' + Base64Url.encode(kept) + '"';
    }
}
