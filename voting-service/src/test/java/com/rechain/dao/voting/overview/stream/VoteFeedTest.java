package com.rechain.dao.voting.overview.stream;

import static com.rechain.dao.voting.overview.stream.connection.Events.event;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.voting.box.ballot.Ballots;
import com.rechain.dao.voting.overview.stream.connection.SlowOutput;
import com.rechain.dao.voting.overview.stream.connection.StreamEvent;
import com.rechain.dao.voting.overview.stream.connection.StreamSubscriber;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class VoteFeedTest {
    private static final int VIEWERS = 20;

    private final ReadThrottle pace =
            new ReadThrottle(Duration.ofSeconds(1), Duration.ofSeconds(5));
    private final VoteFeed feed = new VoteFeed(Ballots.box(), pace);

    @Test
    void allWhoAskForTheFirstEventShareOneRead() throws Exception {
        AtomicInteger reads = new AtomicInteger();
        CountDownLatch allAsk = new CountDownLatch(VIEWERS);
        List<Future<StreamEvent>> answers = new ArrayList<>();

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < VIEWERS; i++) {
                answers.add(
                        threads.submit(() -> {
                            allAsk.countDown();
                            allAsk.await();
                            return feed.newest((_, _) -> event(reads.incrementAndGet(), "a"));
                        }));
            }
        }

        for (Future<StreamEvent> answer : answers) {
            assertThat(answer.get().id()).isEqualTo("a");
        }
        assertThat(reads).hasValue(1);
    }

    @Test
    void anUnchangedTallyIsNoNewEvent() {
        feed.read((_, _) -> event(1, "a"));
        feed.markDelivered(requireNonNull(feed.undelivered()));

        feed.read((_, _) -> event(2, "a"));
        assertThat(feed.undelivered()).isNull();

        feed.read((_, _) -> event(3, "b"));
        assertThat(feed.undelivered()).isEqualTo(event(3, "b"));
    }

    @Test
    void aReadNeverGoesBackBehindTheEventBefore() {
        feed.read((_, _) -> event(7, "a"));
        List<Long> required = new ArrayList<>();

        feed.read((_, least) -> {
            required.add(least);
            return event(8, "b");
        });

        assertThat(required).containsExactly(7L);
    }

    @Test
    void afterAFailureTheNextCallerReadsAgain() {
        assertThatThrownBy(() ->
                        feed.newest((_, _) -> {
                            throw new IllegalStateException("no database");
                        }))
                .hasMessage("no database");

        assertThat(feed.newest((_, _) -> event(1, "a")).id()).isEqualTo("a");
    }

    @Test
    void aViewerWhoJoinsGetsWhatHasChangedSinceTheFirstEvent() {
        SlowOutput client = new SlowOutput();
        StreamSubscriber viewer =
                new StreamSubscriber(client, Runnable::run, Optional.empty(), "", () -> {});
        viewer.begin(event(1, "a"));
        client.take();
        feed.read((_, _) -> event(2, "b"));

        feed.add(viewer);

        assertThat(client.written).containsExactly("a", "b");
    }

    @Test
    void aFeedIsKeptAsLongAsItIsWatched() {
        long later = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        StreamSubscriber viewer =
                new StreamSubscriber(
                        new SlowOutput(), Runnable::run, Optional.empty(), "", () -> {});
        assertThat(feed.isAbandoned(later)).isFalse();
        feed.newest((_, _) -> event(1, "a"));

        feed.add(viewer);
        assertThat(feed.isAbandoned(later)).isFalse();
        feed.remove(viewer);

        assertThat(feed.isAbandoned(later)).isTrue();
    }
}
