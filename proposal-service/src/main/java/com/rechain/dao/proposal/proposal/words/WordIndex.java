package com.rechain.dao.proposal.proposal.words;

import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.file.FileReferences;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Sql;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/** Stores the words of each proposal for the full-text index. */
@ApplicationScoped
public class WordIndex {
    private static final int BATCH_SIZE = 50;
    private static final String STORE = "UPDATE proposal SET words = :words WHERE id = :id";
    private static final String ANY_MISSING = "SELECT 1 FROM proposal p WHERE p.words IS NULL";
    private static final String LOCK_MISSING =
            """
            SELECT p.id, p.title, p.body FROM proposal p WHERE p.words IS NULL
            LIMIT :batch FOR UPDATE SKIP LOCKED\
            """;

    private final DueWork work;
    private final EntityManager entities;
    private final BooleanSupplier isDue;

    WordIndex(EntityManager entities, DueWork work) {
        this.work = work;
        isDue = work.watch("words", _ -> List.of(Sql.of(ANY_MISSING)));
        this.entities = entities;
    }

    /** The words of a proposal as they are stored. */
    public static String of(String title, String body) {
        return SearchWords.forIndex(title, FileReferences.removedFrom(body));
    }

    /** Stores the words of a proposal in the current transaction. */
    public void store(UUID id, String title, String body) {
        store(Ids.toBytes(id), title, body);
    }

    /** Indexes proposals that an older version of this service stored without their words. */
    @Scheduled(
            identity = "index proposals for search",
            every = "10s",
            delayed = "10s",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void catchUp() {
        if (isDue.getAsBoolean()) {
            work.drain(
                    () -> QuarkusTransaction.requiringNew().call(this::storeMissing) == BATCH_SIZE);
        }
    }

    private int storeMissing() {
        List<?> missing =
                entities.createNativeQuery(LOCK_MISSING, Object[].class)
                        .setParameter("batch", BATCH_SIZE)
                        .getResultList();
        for (Object proposal : missing) {
            Object[] row = (Object[]) proposal;
            store((byte[]) row[0], (String) row[1], (String) row[2]);
        }
        return missing.size();
    }

    private void store(byte[] id, String title, String body) {
        entities.createNativeQuery(STORE)
                .setParameter("id", id)
                .setParameter("words", of(title, body))
                .executeUpdate();
    }
}
