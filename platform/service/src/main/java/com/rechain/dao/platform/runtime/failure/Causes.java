package com.rechain.dao.platform.runtime.failure;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the chain of causes of an exception. */
public final class Causes {
    /** Ends a chain that is circular. */
    private static final int MAX_DEPTH = 20;

    private Causes() {}

    /** {@code failure} itself, its cause, the cause of that, and so on. */
    public static List<Throwable> of(@Nullable Throwable failure) {
        List<Throwable> chain = new ArrayList<>();
        Throwable cause = failure;
        while (cause != null && chain.size() < MAX_DEPTH) {
            chain.add(cause);
            cause = cause.getCause();
        }
        return chain;
    }
}
