package com.rechain.dao.platform.request;

import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the id of a request: the one that the caller sent if it is safe to log, otherwise a new
 * one.
 */
public final class RequestIds {
    public static final String HEADER = "X-Request-Id";

    // Short and without special characters, so that it can be logged and sent back unchanged.
    private static final Pattern ACCEPTED = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private RequestIds() {}

    /** {@code offered} if it is safe to log and to send back, otherwise a new id. */
    public static String acceptOrMake(@Nullable String offered) {
        return offered != null && ACCEPTED.matcher(offered).matches() ? offered : make();
    }

    // This id is neither a key nor a credential, so it may be guessable. A plain random number
    // avoids the lock and the system call that Ids.next() costs.
    private static String make() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        long high = random.nextLong() & ~0xf000L | 0x4000L;
        long low = random.nextLong() & 0x3fff_ffff_ffff_ffffL | 0x8000_0000_0000_0000L;
        return new UUID(high, low).toString();
    }
}
