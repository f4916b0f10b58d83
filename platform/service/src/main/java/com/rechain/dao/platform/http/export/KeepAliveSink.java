package com.rechain.dao.platform.http.export;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Keeps a response alive while a table is only hashed, not sent. Discards what is written to it,
 * and sends the client a space every few seconds, because the gateway and the CDN abort a response
 * that is silent for 30 seconds. If the client has disconnected, that write fails and ends the
 * work.
 */
final class KeepAliveSink extends OutputStream {
    static final Duration PAUSE = Duration.ofSeconds(5);

    private final OutputStream response;
    private final InstantSource clock;
    private Instant sentAt;

    KeepAliveSink(OutputStream response, InstantSource clock) {
        this.response = response;
        this.clock = clock;
        this.sentAt = clock.instant();
    }

    @Override
    public void write(int oneByte) throws IOException {
        keepAlive();
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        keepAlive();
    }

    private void keepAlive() throws IOException {
        Instant now = clock.instant();
        if (!now.isBefore(sentAt.plus(PAUSE))) {
            response.write(' ');
            response.flush();
            sentAt = now;
        }
    }
}
