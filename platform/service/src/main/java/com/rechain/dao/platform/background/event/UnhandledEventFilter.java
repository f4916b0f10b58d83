package com.rechain.dao.platform.background.event;

import io.quarkus.arc.Arc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Removes events without a handler from each polled batch. Most events of a vote are ballots, and
 * each would otherwise pass through three threads.
 */
public final class UnhandledEventFilter implements ConsumerInterceptor<String, String> {
    @Override
    public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> polled) {
        return without(polled, Arc.container().instance(EventDispatcher.class).get()::skip);
    }

    /**
     * Keeps the last record of each partition, because only the offsets of delivered records are
     * committed.
     */
    static ConsumerRecords<String, String> without(
            ConsumerRecords<String, String> polled,
            Predicate<ConsumerRecord<String, String>> skip) {
        Map<TopicPartition, List<ConsumerRecord<String, String>>> kept = new HashMap<>();
        for (TopicPartition partition : polled.partitions()) {
            List<ConsumerRecord<String, String>> all = polled.records(partition);
            kept.put(
                    partition,
                    all.stream()
                            .filter(one ->
                                    one.offset() == all.getLast().offset() || !skip.test(one))
                            .toList());
        }
        return new ConsumerRecords<>(kept, polled.nextOffsets());
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
