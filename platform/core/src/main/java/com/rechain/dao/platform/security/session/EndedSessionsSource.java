package com.rechain.dao.platform.security.session;

import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Reports which sessions have ended, so that their access tokens can be refused. */
public interface EndedSessionsSource extends AutoCloseable {
    /**
     * The sessions that have ended since {@code since}, and perhaps a few more. If {@code since} is
     * null, all ended sessions whose access tokens may still be valid.
     *
     * @throws IOException if the source cannot be reached
     */
    EndedSessionsUpdate endedSince(@Nullable Instant since)
            throws IOException, InterruptedException;

    @Override
    default void close() {}
}
