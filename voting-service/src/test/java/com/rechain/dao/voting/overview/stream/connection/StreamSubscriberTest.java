package com.rechain.dao.voting.overview.stream.connection;

import static com.rechain.dao.voting.overview.stream.connection.Events.event;
import static com.rechain.dao.voting.overview.stream.connection.Events.last;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StreamSubscriberTest {
    private static final String HEARTBEAT = ":\n\n";

    private final SlowOutput client = new SlowOutput();
    private final AtomicInteger sent = new AtomicInteger();

    @Test
    void theFirstEventIsSentAtOnce() {
        viewer("").begin(event(1, "a"));

        assertThat(client.written).containsExactly("a");
        assertThat(sent).hasValue(1);
    }

    @Test
    void aClientThatHasTheNewestEventGetsOnlyASignOfLife() {
        viewer("a").begin(event(1, "a"));

        assertThat(client.written).containsExactly(HEARTBEAT);
        assertThat(sent).hasValue(0);
    }

    @Test
    void aClientWithAnOlderEventGetsTheNewestOne() {
        viewer("a").begin(event(2, "b"));

        assertThat(client.written).containsExactly("b");
    }

    @Test
    void aSlowClientSkipsWhatIsOutdated() {
        StreamSubscriber viewer = viewer("");
        viewer.begin(event(1, "a"));

        viewer.offer(event(2, "b"));
        viewer.offer(event(3, "c"));
        viewer.offer(event(4, "d"));
        assertThat(client.queued()).isEqualTo(1);
        client.take();

        assertThat(client.written).containsExactly("a", "d");
        assertThat(sent).hasValue(2);
    }

    @Test
    void anOlderEventNeverFollowsANewerOne() {
        StreamSubscriber viewer = viewer("");
        viewer.begin(event(5, "e"));
        client.take();

        viewer.offer(event(4, "d"));
        viewer.offer(event(5, "e"));

        assertThat(client.written).containsExactly("e");
    }

    @Test
    void whatTheClientHasIsNotSentAgain() {
        StreamSubscriber viewer = viewer("");
        viewer.begin(event(1, "a"));

        // Changed and changed back while the client was slow.
        viewer.offer(event(2, "b"));
        viewer.offer(event(3, "a"));
        client.take();

        assertThat(client.written).containsExactly("a");
    }

    @Test
    void theLastEventEndsTheStream() {
        StreamSubscriber viewer = viewer("");
        viewer.begin(event(1, "a"));
        client.take();

        viewer.offer(last(2, "result"));
        viewer.offer(event(3, "c"));
        viewer.sendHeartbeat();

        assertThat(client.written).containsExactly("a", "result");
        assertThat(client.ended).isTrue();
    }

    @Test
    void aHeartbeatIsSentOnlyIfNothingIsOnItsWay() {
        StreamSubscriber viewer = viewer("");
        viewer.begin(event(1, "a"));

        viewer.sendHeartbeat();
        assertThat(client.written).containsExactly("a");
        client.take();
        viewer.sendHeartbeat();
        viewer.sendHeartbeat();

        assertThat(client.written).containsExactly("a", HEARTBEAT);
    }

    @Test
    void anEndedStreamTellsWhenToComeBack() {
        StreamSubscriber viewer = viewer("");
        viewer.begin(event(1, "a"));

        viewer.end(Duration.ofMillis(1_700));
        viewer.end(Duration.ofMillis(1_800));
        client.take();
        viewer.offer(event(2, "b"));

        assertThat(client.written).containsExactly("a", "retry: 1700\n\n");
        assertThat(client.ended).isTrue();
    }

    private StreamSubscriber viewer(String shown) {
        return new StreamSubscriber(
                client, Runnable::run, Optional.empty(), shown, sent::incrementAndGet);
    }
}
