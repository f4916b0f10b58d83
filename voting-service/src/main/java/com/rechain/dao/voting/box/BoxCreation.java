package com.rechain.dao.voting.box;

import com.rechain.dao.platform.domain.proposalservice.ProposalPublished;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.system.VotingSystem;
import com.rechain.dao.voting.box.kind.FreezeQueue;
import com.rechain.dao.voting.log.store.LogRecordRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/**
 * Creates the box of a published proposal, either from its event or from a request to
 * proposal-service. Whichever comes first stores the box; the second changes nothing.
 */
public final class BoxCreation {
    private static final String AWAIT_ELECTORATE =
            """
            INSERT IGNORE INTO electorate (proposal_id, space_id, taken_at, state, next_attempt_at, weight_decimals, of_holders)
            VALUES (?, ?, ?, 'WAITING', ?, ?, ?)\
            """;

    private BoxCreation() {}

    /** Validates a published proposal; returns its box or the first error. */
    public static Parsed<Box> check(ProposalPublished published) {
        if (!(Rules.parse(published.rules()) instanceof Parsed.Accepted<Rules>(Rules rules))) {
            return Parsed.refused(
                    "rules", "readable", "the rules of the proposal cannot be parsed");
        }
        if (!rules.hash().equals(published.rulesHash())) {
            return Parsed.refused(
                    "rulesHash",
                    "hash",
                    "the hash of the rules differs from the published rulesHash");
        }
        int options = published.choices().size();
        if (VotingSystem.of(rules.system()).checkOptions(options, rules)
                instanceof Parsed.Refused<Integer>) {
            return Parsed.refused("choices", "options", "the choices do not fit the voting system");
        }
        if (!published.startsAt().isBefore(published.endsAt())) {
            return Parsed.refused("endsAt", "window", "endsAt must be after startsAt");
        }
        return new Parsed.Accepted<>(box(published, rules));
    }

    private static Box box(ProposalPublished published, Rules rules) {
        return new Box(
                published.proposalId(),
                published.spaceId(),
                published.choices(),
                rules,
                rules.hash(),
                published.startsAt(),
                published.endsAt(),
                published.publishedAt(),
                published.labels() == null ? List.of() : published.labels(),
                published.meeting());
    }

    /**
     * Stores the box and an electorate that waits to be frozen; existing rows stay. Needs a
     * transaction.
     */
    public static Box store(Connection connection, Box box, ProposalPublished published)
            throws SQLException {
        // The electorate comes first because freezing and canceling lock the two in this order too.
        boolean isNew =
                Sql.of(AWAIT_ELECTORATE)
                                .with(
                                        box.proposalId(),
                                        box.spaceId(),
                                        box.startsAt(),
                                        box.startsAt(),
                                        published.weightDecimals(),
                                        box.kind().freezeLane() == FreezeQueue.HOLDERS)
                                .update(connection)
                        == 1;
        String title = published.title();
        if (isNew) {
            BoxRows.insert(connection, box, title);
            UUID firstId = published.runoffOf();
            if (firstId != null) {
                BoxRows.setRunoffOf(connection, box.proposalId(), firstId);
            }
            LogRecordRows.append(connection, logRecord(box, published));
            for (int choice : box.kind().withdrawnCandidates()) {
                WithdrawalRows.add(connection, box, choice, null, box.startsAt());
            }
        } else if (title != null) {
            BoxRows.addTitle(connection, box.proposalId(), title);
        }
        return box;
    }

    private static VoteRecord logRecord(Box box, ProposalPublished published) {

        VoteRecord record =
                new VoteRecord(VoteRecord.Kind.PUBLISHED, box.proposalId())
                        .with(VoteRecord.LOG_FORMAT, 2)
                        .with("spaceId", box.spaceId())
                        .with("title", published.title())
                        .with("bodyHash", published.bodyHash())
                        .with("actionsHash", published.actionsHash())
                        .withAll("choices", box.choices())
                        .with("rulesHash", box.rulesHash())
                        .with("startsAt", box.startsAt())
                        .with("endsAt", box.scheduledEnd());
        return box.kind().describePublication(record);
    }
}
