package com.rechain.dao.backup.event;

import com.rechain.dao.backup.BackupException;
import com.rechain.dao.services.Schema;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Reads and sets offsets in the Kafka topics of the platform. */
final class KafkaAdmin implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Admin admin;

    KafkaAdmin(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        // By default, it retries without a pause while no broker answers.
        all.putIfAbsent(AdminClientConfig.METADATA_RECOVERY_STRATEGY_CONFIG, "none");
        this.admin = Admin.create(all);
    }

    /** The partitions of the given topics. Topics that do not exist are ignored. */
    Set<TopicPartition> partitions(Collection<String> topics) {
        Set<String> existing = new HashSet<>(awaitOrFail(admin.listTopics().names()));
        existing.retainAll(topics);
        return awaitOrFail(admin.describeTopics(existing).allTopicNames()).values().stream()
                .flatMap(topic ->
                        topic.partitions().stream()
                                .map(part -> new TopicPartition(topic.name(), part.partition())))
                .collect(Collectors.toSet());
    }

    /** For each partition, the offset after the last event. */
    Map<TopicPartition, Long> endOffsets(Set<TopicPartition> partitions) {
        return positions(partitions, OffsetSpec.latest());
    }

    /** For each partition, the offset of the oldest retained event. */
    Map<TopicPartition, Long> earliestOffsets(Set<TopicPartition> partitions) {
        return positions(partitions, OffsetSpec.earliest());
    }

    private Map<TopicPartition, Long> positions(Set<TopicPartition> partitions, OffsetSpec which) {
        Map<TopicPartition, OffsetSpec> request =
                partitions.stream().collect(Collectors.toMap(Function.identity(), _ -> which));
        Map<TopicPartition, Long> positions = new HashMap<>();
        awaitOrFail(admin.listOffsets(request).all())
                .forEach((partition, position) -> positions.put(partition, position.offset()));
        return positions;
    }

    /** The offsets that a service has committed. Partitions without one are left out. */
    Map<TopicPartition, Long> committedOffsets(Schema reader) {
        Map<TopicPartition, Long> applied = new HashMap<>();
        try {
            Map<TopicPartition, OffsetAndMetadata> committed =
                    await(
                            admin.listConsumerGroupOffsets(reader.service())
                                    .partitionsToOffsetAndMetadata());
            committed.forEach((partition, position) -> {
                if (position != null) {
                    applied.put(partition, position.offset());
                }
            });
        } catch (ExecutionException e) {
            rethrowUnlessUnknownGroup(e);
        }
        return applied;
    }

    /** Whether an instance of the service is connected. */
    boolean isRunning(Schema reader) {
        String group = reader.service();
        try {
            ConsumerGroupDescription description =
                    await(
                            Objects.requireNonNull(
                                    admin.describeConsumerGroups(Set.of(group))
                                            .describedGroups()
                                            .get(group)));
            return !description.members().isEmpty();
        } catch (ExecutionException e) {
            rethrowUnlessUnknownGroup(e);
            return false;
        }
    }

    /** Sets the committed offsets of a service, which must be stopped. */
    void setOffsets(Schema reader, Map<TopicPartition, Long> positions) {
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        positions.forEach(
                (partition, position) -> committed.put(partition, new OffsetAndMetadata(position)));
        awaitOrFail(admin.alterConsumerGroupOffsets(reader.service(), committed).all());
    }

    private static void rethrowUnlessUnknownGroup(ExecutionException failure) {
        if (!(failure.getCause() instanceof GroupIdNotFoundException)) {
            throw failed(failure);
        }
    }

    private static <T> T awaitOrFail(KafkaFuture<T> future) {
        try {
            return await(future);
        } catch (ExecutionException e) {
            throw failed(e);
        }
    }

    private static <T> T await(KafkaFuture<T> future) throws ExecutionException {
        try {
            return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw failed(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed(e);
        }
    }

    private static BackupException failed(Exception failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return new BackupException("Kafka does not answer: " + cause, cause);
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
