package com.rechain.dao.voting.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.background.event.EventDispatcher;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.box.electorate.freeze.ElectorateFreezer;
import com.rechain.dao.voting.box.electorate.store.Electorate;
import com.rechain.dao.voting.box.kind.FreezeQueue;
import com.rechain.dao.voting.counting.closing.VoteCloser;
import io.restassured.response.Response;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Opens, cancels and closes votes for tests, in the same way as in production: by events and with a
 * frozen electorate.
 */
@Singleton
public class Votes {
    private static final Set<BoxState> DECIDED = EnumSet.of(BoxState.CLOSED, BoxState.HELD);

    private final EventDispatcher dispatcher;
    private final ElectorateFreezer freezer;
    private final ElectorateReads electorates;
    private final VoteCloser closer;
    private final Ledger ledger;

    Votes(
            EventDispatcher dispatcher,
            ElectorateFreezer freezer,
            ElectorateReads electorates,
            VoteCloser closer,
            Ledger ledger) {
        this.dispatcher = dispatcher;
        this.freezer = freezer;
        this.electorates = electorates;
        this.closer = closer;
        this.ledger = ledger;
    }

    /** Publishes a proposal whose start is past and waits until its electorate is frozen. */
    public Proposal open(Proposal proposal) {
        publish(proposal);
        awaitElectorate(proposal.id());
        return proposal;
    }

    public void publish(Proposal proposal) {
        dispatch(
                "proposal.published.v1",
                proposal.id(),
                proposal.published(proposal.rules().hash()));
    }

    public void cancel(Proposal proposal) {
        dispatch(
                "proposal.canceled.v1",
                proposal.id(),
                "{\"proposalId\":\"%s\"}".formatted(proposal.id()));
    }

    public void awaitElectorate(UUID proposalId) {
        await(() -> {
            EnumSet.allOf(FreezeQueue.class).forEach(freezer::freezeSome);
            return electorates.find(proposalId).filter(Electorate::isReady).isPresent();
        });
    }

    /**
     * Closes a vote that has ended by the clock. The scheduler may be closing it already, so this
     * waits until one of the two is done.
     */
    public void close(Proposal proposal) {
        await(() -> {
            closer.closeDue();
            return DECIDED.contains(ledger.row(proposal.id()).state());
        });
    }

    /** Passes on an event as the consumer does. */
    public void dispatch(String type, UUID key, String payload) {
        ConsumerRecord<String, String> event =
                new ConsumerRecord<>("topic", 0, 0, key.toString(), payload);
        header(event, "event-id", Ids.next().toString());
        header(event, "event-type", type);
        header(event, "occurred-at", Instant.now().toString());
        try {
            dispatcher.dispatch(event);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Waits until a condition holds; fails when it takes two minutes. The pauses grow, because most
     * conditions send a request, which takes processor time from the awaited work.
     */
    public static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        long pauseMillis = 20;
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited for two minutes").isLessThan(end);
            LockSupport.parkNanos(Duration.ofMillis(pauseMillis).toNanos());
            pauseMillis = Math.min(pauseMillis + 15, 200);
        }
    }

    /** Repeats a request until its status is 200, and returns that response. */
    public static Response awaitOk(Supplier<Response> request) {
        AtomicReference<Response> last = new AtomicReference<>();
        await(() -> {
            last.set(request.get());
            return last.get().statusCode() == 200;
        });
        return last.get();
    }

    private static void header(ConsumerRecord<String, String> event, String name, String value) {
        event.headers().add(name, value.getBytes(StandardCharsets.UTF_8));
    }
}
