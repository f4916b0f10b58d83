package com.rechain.dao.platform.background.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.platform.runtime.InstanceActivity;
import com.rechain.dao.platform.telemetry.Tracing;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class EventDispatcherTest {
    private final EventDispatcher dispatcher = dispatcher(handlerOf("note.written.v1"));

    @Test
    void typesWithoutAHandlerAreSkipped() {
        assertThatCode(() -> dispatcher.dispatch(record("thing.unknown.v1")))
                .doesNotThrowAnyException();
        assertThatCode(() -> dispatcher.dispatch(record("thing.unknown")))
                .doesNotThrowAnyException();
    }

    @Test
    void anUnknownMajorVersionOfAHandledTypeIsPoison() {
        assertThatThrownBy(() -> dispatcher.dispatch(record("note.written.v2")))
                .isInstanceOf(PoisonEventException.class)
                .hasMessage("note.written.v2 is not known here, only note.written.v1");
    }

    @Test
    void aPolledBatchKeepsHandledEventsPoisonAndItsLastOffset() {
        TopicPartition partition = new TopicPartition("t", 0);
        List<ConsumerRecord<String, String>> polled =
                List.of(
                        record("thing.unknown.v1", 0),
                        record("note.written.v1", 1),
                        record("note.written.v2", 2),
                        new ConsumerRecord<>("t", 0, 3, "no event", ""),
                        record("thing.unknown.v1", 4),
                        record("thing.unknown.v1", 5));

        var kept =
                UnhandledEventFilter.without(
                        new ConsumerRecords<>(Map.of(partition, polled), Map.of()),
                        dispatcher::skip);

        assertThat(kept.records(partition))
                .extracting(ConsumerRecord::offset)
                .containsExactly(1L, 2L, 3L, 5L);
    }

    @Test
    void oneTypeCannotHaveTwoHandlers() {
        assertThatIllegalStateException()
                .isThrownBy(() ->
                        dispatcher(handlerOf("note.written.v1"), handlerOf("note.written.v1")))
                .withMessage("two handlers for note.written.v1");
    }

    @Test
    void aHandledTypeMustNameItsVersion() {
        assertThatThrownBy(() -> dispatcher(handlerOf("note.written")))
                .isInstanceOf(StringIndexOutOfBoundsException.class);
    }

    /** Without an inbox, because these tests never start a transaction. */
    @SuppressWarnings("NullAway")
    private static EventDispatcher dispatcher(EventHandler... handlers) {
        return new EventDispatcher(
                List.of(handlers),
                null,
                new SimpleMeterRegistry(),
                Tracing.off(),
                new InstanceActivity(() -> Duration.ZERO),
                "trial-service");
    }

    private static EventHandler handlerOf(String type) {
        return new EventHandler() {
            @Override
            public Set<String> types() {
                return Set.of(type);
            }

            @Override
            public void handle(Event event) {
                throw new AssertionError("handled " + event);
            }
        };
    }

    private static ConsumerRecord<String, String> record(String type) {
        return record(type, 0);
    }

    private static ConsumerRecord<String, String> record(String type, long offset) {
        ConsumerRecord<String, String> record =
                new ConsumerRecord<>("t", 0, offset, UUID.randomUUID().toString(), "{}");
        record.headers()
                .add("event-id", UUID.randomUUID().toString().getBytes(UTF_8))
                .add("event-type", type.getBytes(UTF_8))
                .add("occurred-at", "2026-01-01T00:00:00Z".getBytes(UTF_8));
        return record;
    }
}
