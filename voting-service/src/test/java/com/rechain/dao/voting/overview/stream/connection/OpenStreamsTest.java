package com.rechain.dao.voting.overview.stream.connection;

import static com.rechain.dao.voting.overview.stream.connection.Events.event;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OpenStreamsTest {
    private final OpenStreams streams = new OpenStreams();

    @Test
    void eachStreamGetsOneHeartbeatInARound() {
        List<SlowOutput> clients = Stream.generate(SlowOutput::new).limit(100).toList();
        for (SlowOutput client : clients) {
            StreamSubscriber viewer =
                    new StreamSubscriber(client, Runnable::run, Optional.empty(), "", () -> {});
            viewer.begin(event(1, "a"));
            client.take();
            streams.add(viewer);
        }

        for (int i = 0; i < OpenStreams.BUCKETS; i++) {
            streams.sendHeartbeatsToNextBucket();
        }

        assertThat(clients)
                .allSatisfy(client -> assertThat(client.written).containsExactly("a", ":\n\n"));
        assertThat(streams.count()).isEqualTo(100);
    }

    @Test
    void aStreamThatHasLeftGetsNothing() {
        SlowOutput client = new SlowOutput();
        StreamSubscriber viewer =
                new StreamSubscriber(client, Runnable::run, Optional.empty(), "", () -> {});
        streams.add(viewer);
        streams.remove(viewer);

        for (int i = 0; i < OpenStreams.BUCKETS; i++) {
            streams.sendHeartbeatsToNextBucket();
        }

        assertThat(client.written).isEmpty();
        assertThat(streams.count()).isZero();
    }
}
