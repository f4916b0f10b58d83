package com.rechain.dao.voting.casting.export;

import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.domain.userservice.PeopleApi;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.http.export.TableContent;
import com.rechain.dao.platform.http.export.TableWriter;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.ChoiceText;
import com.rechain.dao.voting.box.electorate.store.AddressColumn;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import com.rechain.dao.voting.box.electorate.store.RepresentedVoterRows;
import com.rechain.dao.voting.box.kind.VoteKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import java.io.IOException;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/**
 * Writes all ballots of a vote as a table, sorted by voter id. Each page is a separate query, so
 * that a slow client does not hold a database connection.
 */
@ApplicationScoped
public class BallotTables {
    private static final int PAGE = 2_000;
    private static final List<String> COLUMNS =
            List.of(
                    "voterId",
                    "choiceText",
                    "choice",
                    "weight",
                    "castWeight",
                    "reason",
                    "castAt",
                    "revision",
                    "ballotHash");
    private static final String READ =
            """
            SELECT ballot.voter_id, ballot.choice, ballot.weight, revision.weight, revision.reason, revision.cast_at,
                ballot.revision, HEX(ballot.ballot_hash), revision.address
            FROM ballot FORCE INDEX (PRIMARY) STRAIGHT_JOIN ballot_revision revision ON revision.proposal_id = ballot.proposal_id
                AND revision.voter_id = ballot.voter_id AND revision.revision = ballot.revision
            WHERE ballot.proposal_id = ? AND ballot.voter_id > ? ORDER BY ballot.voter_id LIMIT ?\
            """;

    private final ReplicaReads reads;
    private final PeopleApi contacts;

    BallotTables(ReplicaReads reads, @RestClient PeopleApi contacts) {
        this.contacts = contacts;
        this.reads = reads;
    }

    private record VoteFacts(WeightScale scale, Map<UUID, UUID> proxyBallots) {}

    private record Ballot(
            UUID voterId,
            String choice,
            BigInteger weight,
            BigInteger castWeight,
            @Nullable String reason,
            Instant castAt,
            int revision,
            String hash,
            @Nullable String address) {}

    /**
     * The ballots of {@code box}, each as it is when its page is read.
     *
     * @param withNames whether to add a last column with the voters' current names
     */
    TableContent of(Box box, boolean withNames) {
        return table -> write(box, withNames, table);
    }

    private void write(Box box, boolean withNames, TableWriter table) throws IOException {
        // Optional columns are omitted where they do not apply, to keep old checksums valid.
        Map<UUID, Long> represented =
                box.rules().countsRepresented()
                        ? reads.read(connection ->
                                RepresentedVoterRows.byDelegate(connection, box.proposalId()))
                        : null;
        VoteKind kind = box.kind();
        VoteFacts facts =
                reads.read(connection ->
                        new VoteFacts(
                                ElectorateRows.scale(connection, box.proposalId()),
                                kind.proxyBallots(connection, box.proposalId())));
        WeightScale scale = facts.scale();
        boolean withScale = !scale.equals(WeightScale.PLAIN);
        Instant paperFrom =
                box.rules().allowsPaper()
                        ? reads.read(connection -> BoxRows.status(connection, box.proposalId()))
                                .map(BoxStatus::endsAt)
                                .orElse(Instant.MAX)
                        : null;
        Map<UUID, UUID> castBy = facts.proxyBallots();
        table.row(columns(box, !castBy.isEmpty(), withScale, withNames).toArray());
        UUID last = Ids.BEFORE_ALL;
        List<Ballot> page;
        do {
            page = page(box.proposalId(), last);
            Map<UUID, String> names = withNames ? names(page) : Map.of();
            Map<String, String> choiceTexts = new HashMap<>();
            for (Ballot ballot : page) {
                List<@Nullable Object> cells =
                        cells(
                                ballot,
                                choiceTexts.computeIfAbsent(
                                        ballot.choice(), choice -> ChoiceText.of(box, choice)),
                                scale);
                kind.addWalletCell(cells, ballot.address());
                if (represented != null) {
                    cells.add(represented.getOrDefault(ballot.voterId(), 0L));
                }
                if (paperFrom != null) {
                    cells.add(ballot.castAt().isBefore(paperFrom) ? "no" : "yes");
                }
                if (!castBy.isEmpty()) {
                    cells.add(castBy.get(ballot.voterId()));
                }
                if (withScale) {
                    Collections.addAll(cells, scale.unit(), scale.decimals());
                }
                if (withNames) {
                    cells.add(names.get(ballot.voterId()));
                }
                table.row(cells.toArray());
                last = ballot.voterId();
            }
        } while (page.size() == PAGE);
    }

    private static List<@Nullable Object> columns(
            Box box, boolean withProxyHolders, boolean withScale, boolean withNames) {
        Rules rules = box.rules();
        List<@Nullable Object> columns = new ArrayList<>(COLUMNS);
        box.kind().addWalletCell(columns, "address");
        if (rules.countsRepresented()) {
            columns.add("represented");
        }
        if (rules.allowsPaper()) {
            columns.add("onPaper");
        }
        if (withProxyHolders) {
            columns.add("castBy");
        }
        if (withScale) {
            Collections.addAll(columns, "unit", "decimals");
        }
        if (withNames) {
            columns.add("voterName");
        }
        return columns;
    }

    private Map<UUID, String> names(List<Ballot> page) {
        List<UUID> voters = page.stream().map(Ballot::voterId).toList();
        Map<UUID, String> names = new HashMap<>();
        try {
            BulkCalls.of(voters, some -> contacts.contacts(new IdsRequest(some)).contacts())
                    .forEach(contact -> names.put(contact.id(), contact.displayName()));
        } catch (WebApplicationException e) {
            // Wrap it, or the HTTP status of user-service would become the export's status.
            throw new ProcessingException(e);
        }
        return names;
    }

    private static List<@Nullable Object> cells(
            Ballot ballot, String choiceText, WeightScale scale) {
        List<@Nullable Object> cells = new ArrayList<>();
        Collections.addAll(
                cells,
                ballot.voterId(),
                choiceText,
                ballot.choice(),
                scale.amount(ballot.weight()),
                scale.amount(ballot.castWeight()),
                ballot.reason(),
                ballot.castAt(),
                ballot.revision(),
                ballot.hash());
        return cells;
    }

    private List<Ballot> page(UUID proposalId, UUID after) {
        return reads.read(connection ->
                Sql.of(READ, proposalId, after, PAGE).list(connection, BallotTables::ballot));
    }

    private static Ballot ballot(ResultSet row) throws SQLException {
        return new Ballot(
                Columns.id(row, 1),
                row.getString(2),
                Columns.number(row, 3),
                Columns.number(row, 4),
                row.getString(5),
                Columns.instant(row, 6),
                row.getInt(7),
                row.getString(8).toLowerCase(Locale.ROOT),
                AddressColumn.read(row, 9));
    }
}
