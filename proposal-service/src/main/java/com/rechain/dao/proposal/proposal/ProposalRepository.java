package com.rechain.dao.proposal.proposal;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.words.WordIndex;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Reads and writes proposals on the primary. */
@ApplicationScoped
public class ProposalRepository implements PanacheRepositoryBase<Proposal, UUID> {
    private static final String LOCK = "SELECT p.* FROM proposal p WHERE p.id = :id FOR UPDATE";
    // Filters on the index alone. Rows that another instance has locked are skipped.
    private static final String LOCK_DUE_STARTS =
            """
            SELECT p.* FROM proposal p
            WHERE p.status = 'PUBLISHED' AND p.started_at IS NULL AND p.outcome IS NULL
              AND p.starts_at <= :now AND p.electorate_ready_at <= :now AND p.electorate_ready_at < p.ends_at
            ORDER BY p.starts_at LIMIT :batch FOR UPDATE SKIP LOCKED\
            """;
    private static final String LOCK_DUE_EXECUTIONS =
            """
            SELECT p.* FROM proposal p
            WHERE p.status = :status AND p.due_at <= :now
            ORDER BY p.due_at LIMIT :batch FOR UPDATE SKIP LOCKED\
            """;
    private static final String ANY_DUE_START =
            """
            SELECT 1 FROM proposal p
            WHERE p.status = 'PUBLISHED' AND p.started_at IS NULL AND p.outcome IS NULL AND p.starts_at <= ?
              AND p.electorate_ready_at <= ? AND p.electorate_ready_at < p.ends_at\
            """;

    private static final String ANY_DUE_EXECUTION =
            "SELECT 1 FROM proposal p WHERE p.status IN ('TIMELOCKED', 'FALTERED') AND p.due_at <= ?";

    private static final String DRAFTS =
            "SELECT p.id FROM proposal p WHERE p.author_id = :author AND p.status = 'DRAFT'";
    private static final String LOCK_AUTHOR =
            """
            INSERT INTO proposal_author (space_id, author_id) VALUES (:space, :author)
            ON DUPLICATE KEY UPDATE author_id = VALUES(author_id)\
            """;
    private static final String COUNT_UNDECIDED =
            """
            SELECT COUNT(*) FROM proposal p
            WHERE p.author_id = :author AND p.space_id = :space AND p.meeting IS NULL AND p.status IN ('SIGNING', 'PUBLISHED')\
            """;
    private static final String COUNT_UNDECIDED_IN_SPACE =
            """
            SELECT COUNT(*) FROM proposal p
            WHERE p.space_id = :space AND p.status IN ('SIGNING', 'PUBLISHED')\
            """;
    private static final String COUNT_PUBLISHED_SINCE =
            """
            SELECT COUNT(*) FROM proposal p
            WHERE p.author_id = :author AND p.listed_at > :since AND p.space_id = :space AND p.status <> 'DRAFT' AND p.meeting IS NULL\
            """;
    private static final String SIGN =
            """
            INSERT IGNORE INTO proposal_signature (proposal_id, user_id, signed_at)
            VALUES (:proposal, :user, :now)\
            """;
    private static final String UNSIGN =
            "DELETE FROM proposal_signature WHERE proposal_id = :proposal AND user_id = :user";
    private static final String COUNT_SIGNATURES =
            "SELECT COUNT(*) FROM proposal_signature WHERE proposal_id = :proposal";
    private static final String INCREMENT_NUMBER =
            """
            INSERT INTO proposal_number (space_id, last_number) VALUES (?, LAST_INSERT_ID(1))
            ON DUPLICATE KEY UPDATE last_number = LAST_INSERT_ID(last_number + 1)\
            """;
    private static final String LOCK_SPACE =
            "SELECT last_number FROM proposal_number WHERE space_id = :space FOR UPDATE";

    private final EntityManager entities;
    private final WordIndex words;
    private final Primary primary;

    ProposalRepository(EntityManager entities, WordIndex words, Primary primary) {
        this.primary = primary;
        this.entities = entities;
        this.words = words;
    }

    /**
     * Whether the proposal has succeeded and all its actions are done. Successors wait for that.
     */
    public boolean isFulfilled(UUID id) {
        return findByIdOptional(id)
                .filter(found ->
                        found.status() == ProposalStatus.EXECUTED
                                || (found.status() == ProposalStatus.CONCLUDED
                                        && found.timeline().outcome() == ProposalOutcome.SUCCEEDED))
                .isPresent();
    }

    /**
     * The proposal, locked until the transaction ends. Lock a proposal before every change, so that
     * its changes happen one after another.
     */
    public Optional<Proposal> lock(UUID id) {
        List<?> rows =
                entities.createNativeQuery(LOCK, Proposal.class)
                        .setParameter("id", Ids.toBytes(id))
                        .getResultList();
        return rows.stream().map(Proposal.class::cast).findFirst();
    }

    /** Builds a query that returns a row if {@link #lockDueStarts} would find one. */
    public static List<Sql> anyDueStart(Instant now) {
        return List.of(Sql.of(ANY_DUE_START, now, now));
    }

    /** Builds a query that returns a row if {@link #lockDueExecutions} would find one. */
    public static List<Sql> anyDueExecution(Instant now) {
        return List.of(Sql.of(ANY_DUE_EXECUTION, now));
    }

    public List<UUID> draftsOf(UUID authorId) {
        List<?> ids =
                entities.createNativeQuery(DRAFTS)
                        .setParameter("author", Ids.toBytes(authorId))
                        .getResultList();
        return ids.stream().map(byte[].class::cast).map(Ids::fromBytes).toList();
    }

    /**
     * Up to {@code batch} proposals whose vote has opened and was not announced yet. They are
     * locked, and no other caller gets them.
     */
    public List<Proposal> lockDueStarts(Instant now, int batch) {
        List<?> rows =
                entities.createNativeQuery(LOCK_DUE_STARTS, Proposal.class)
                        .setParameter("now", now)
                        .setParameter("batch", batch)
                        .getResultList();
        return rows.stream().map(Proposal.class::cast).toList();
    }

    /**
     * Up to {@code batch} proposals of {@code status} whose execution is due. They are locked, and
     * no other caller gets them.
     */
    public List<Proposal> lockDueExecutions(ProposalStatus status, Instant now, int batch) {
        List<?> rows =
                entities.createNativeQuery(LOCK_DUE_EXECUTIONS, Proposal.class)
                        .setParameter("status", status.name())
                        .setParameter("now", now)
                        .setParameter("batch", batch)
                        .getResultList();
        return rows.stream().map(Proposal.class::cast).toList();
    }

    /**
     * The next number of the space. The space's counter stays locked until the transaction ends.
     */
    public long allocateNumber(UUID spaceId) {
        return primary.call(connection -> {
            try (PreparedStatement increment =
                    connection.prepareStatement(
                            INCREMENT_NUMBER, Statement.RETURN_GENERATED_KEYS)) {
                Columns.set(increment, 1, spaceId);
                increment.executeUpdate();
                try (ResultSet number = increment.getGeneratedKeys()) {
                    number.next();
                    return number.getLong(1);
                }
            }
        });
    }

    /**
     * Serializes the author's publishing in the space until the transaction ends, so that a count
     * of the author's proposals stays correct.
     */
    public void lockAuthor(UUID spaceId, UUID authorId) {
        entities.createNativeQuery(LOCK_AUTHOR)
                .setParameter("space", Ids.toBytes(spaceId))
                .setParameter("author", Ids.toBytes(authorId))
                .executeUpdate();
    }

    /** Serializes all publishing in the space until the transaction ends. */
    public void lockSpace(UUID spaceId) {
        entities.createNativeQuery(LOCK_SPACE)
                .setParameter("space", Ids.toBytes(spaceId))
                .getResultList();
    }

    /** How many proposals of the space are not decided yet. */
    public int countUndecided(UUID spaceId) {
        return count(
                entities.createNativeQuery(COUNT_UNDECIDED_IN_SPACE)
                        .setParameter("space", Ids.toBytes(spaceId)));
    }

    /** How many proposals of the author in the space are not decided yet. */
    public int countUndecided(UUID spaceId, UUID authorId) {
        return count(
                entities.createNativeQuery(COUNT_UNDECIDED)
                        .setParameter("author", Ids.toBytes(authorId))
                        .setParameter("space", Ids.toBytes(spaceId)));
    }

    public int countPublishedSince(UUID spaceId, UUID authorId, Instant since) {
        return count(
                entities.createNativeQuery(COUNT_PUBLISHED_SINCE)
                        .setParameter("author", Ids.toBytes(authorId))
                        .setParameter("since", since)
                        .setParameter("space", Ids.toBytes(spaceId)));
    }

    /** Adds a signature and returns how many there are. Signing again changes nothing. */
    public int sign(UUID id, UUID userId, Instant now) {
        entities.createNativeQuery(SIGN)
                .setParameter("proposal", Ids.toBytes(id))
                .setParameter("user", Ids.toBytes(userId))
                .setParameter("now", now)
                .executeUpdate();
        return signatures(id);
    }

    /** Removes a signature and returns how many there are. */
    public int unsign(UUID id, UUID userId) {
        entities.createNativeQuery(UNSIGN)
                .setParameter("proposal", Ids.toBytes(id))
                .setParameter("user", Ids.toBytes(userId))
                .executeUpdate();
        return signatures(id);
    }

    private int signatures(UUID id) {
        return count(
                entities.createNativeQuery(COUNT_SIGNATURES)
                        .setParameter("proposal", Ids.toBytes(id)));
    }

    private static int count(Query query) {
        return ((Number) query.getSingleResult()).intValue();
    }

    /** Stores the labels and the search words of {@code proposal}, which lists filter by. */
    public void index(Proposal proposal) {

        byte[] id = Ids.toBytes(proposal.id());
        if (proposal.revisions().revision() > 1) {
            words.store(proposal.id(), proposal.wording().title(), proposal.wording().body());
            entities.createNativeQuery("DELETE FROM proposal_label WHERE proposal_id = :id")
                    .setParameter("id", id)
                    .executeUpdate();
        }
        for (String label : proposal.wording().labels()) {
            entities.createNativeQuery(
                            "INSERT INTO proposal_label (proposal_id, label) VALUES (:id, :label)")
                    .setParameter("id", id)
                    .setParameter("label", label)
                    .executeUpdate();
        }
    }
}
