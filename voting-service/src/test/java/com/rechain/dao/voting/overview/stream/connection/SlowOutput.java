package com.rechain.dao.voting.overview.stream.connection;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;

/** A client that takes what was written only when the test says so. */
public final class SlowOutput implements StreamOutput {
    public final List<String> written = new ArrayList<>();
    private final List<Runnable> untaken = new ArrayList<>();
    public boolean ended;

    @Override
    public void write(Buffer bytes, Runnable taken) {
        written.add(bytes.toString());
        untaken.add(taken);
    }

    @Override
    public void end(Buffer last) {
        written.add(last.toString());
        ended = true;
    }

    /** How many writes wait for the client. */
    public int queued() {
        return untaken.size();
    }

    public void take() {
        untaken.removeFirst().run();
    }
}
