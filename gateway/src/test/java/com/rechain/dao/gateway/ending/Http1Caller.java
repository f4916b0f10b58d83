package com.rechain.dao.gateway.ending;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.support.RawClient;
import java.io.IOException;
import java.net.SocketException;
import java.util.List;

/** One connection of HTTP/1, with one request or with several that are pipelined. */
record Http1Caller(CallerEnding ending, String version, List<DrawnRequest> requests) {
    static final List<String> VERSIONS =
            List.of("HTTP/1.1", "HTTP/1.1", "HTTP/1.0", "HTTP/1.1\r\nConnection: close");

    private static final String LAST =
            "GET /nowhere HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";

    /** Returns when it has done its part. A caller that stalls leaves the connection open. */
    void run(RawClient client) throws IOException {
        try {
            for (DrawnRequest request : requests) {
                client.send(request.asSentBy(ending, version));
            }
            end(client);
        } catch (SocketException _) {
            // The gateway has closed the connection first.
        }
    }

    private void end(RawClient client) throws IOException {
        switch (ending) {
            case READS_ALL -> readAll(client);
            case LEAVES_AT_ONCE, LEAVES_IN_ITS_BODY -> client.close();
            case LEAVES_AFTER_THE_HEAD -> {
                client.awaitByte();
                client.close();
            }
            case DROPS_THE_CONNECTION -> client.reset();
            case STALLS_IN_ITS_BODY, NEVER_READS -> {}
        }
    }

    private void readAll(RawClient client) throws IOException {
        String received = (version.equals("HTTP/1.1") ? client.send(LAST) : client).readToEnd();
        if (requests.size() == 1 && requests.getFirst().service().leadsToAnAnswer()) {
            assertThat(received)
                    .as("%s %s", requests.getFirst().uri(), version)
                    .startsWith("HTTP/1.");
        }
    }
}
