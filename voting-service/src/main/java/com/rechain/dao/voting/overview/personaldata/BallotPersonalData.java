package com.rechain.dao.voting.overview.personaldata;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.VoteTitleLookup;
import com.rechain.dao.voting.box.ballot.ChoiceText;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exports a person's ballots, oldest first, each with its receipt and earlier revisions. */
@ApplicationScoped
class BallotPersonalData implements PersonalData {
    // Sorted in index order, so late pages are as fast as the first. The first columns are those
    // that BoxRows.read expects.
    private static final String VOTES =
            """
            SELECT box.proposal_id, box.space_id, box.choices, box.rules, box.rules_hash, box.starts_at,
                COALESCE(box.scheduled_ends_at, box.ends_at), box.published_at, box.labels, box.meeting,
                box.title, box.state, box.outcome, box.ends_at, electorate.weight_decimals, electorate.weight_unit,
                ballot.cast_at AS first_cast_at, ballot.weight AS present_weight,
                revision.revision, revision.choice, revision.weight, revision.reason, revision.cast_at, revision.receipt, revision.signature
            FROM ballot STRAIGHT_JOIN box ON box.proposal_id = ballot.proposal_id
                STRAIGHT_JOIN electorate ON electorate.proposal_id = ballot.proposal_id
            STRAIGHT_JOIN ballot_revision revision ON revision.proposal_id = ballot.proposal_id
                    AND revision.voter_id = ballot.voter_id AND revision.revision = ballot.revision
            WHERE ballot.voter_id = ? AND ballot.cast_at >= ? AND (ballot.cast_at > ? OR ballot.proposal_id > ?)
            ORDER BY ballot.cast_at, ballot.proposal_id LIMIT 100\
            """;
    private static final String REPLACED =
            """
            SELECT revision, choice, weight, reason, cast_at, receipt, signature FROM ballot_revision
            WHERE proposal_id = ? AND voter_id = ? AND revision > ? AND revision < ? ORDER BY revision LIMIT 100\
            """;
    private static final Instant BEGINNING = Instant.parse("2000-01-01T00:00:00Z");

    private final VoteTitleLookup titles;
    private final Clock clock;

    BallotPersonalData(VoteTitleLookup titles, Clock clock) {
        this.titles = titles;
        this.clock = clock;
    }

    /** A vote, with the person's current ballot and its current weight. */
    private record Vote(
            Box box,
            BoxStatus status,
            @Nullable String title,
            Instant firstCastAt,
            String weight,
            WeightScale scale,
            OwnBallot ballot) {}

    /**
     * A ballot as it was cast.
     *
     * @param receipt byte for byte as it was sent, because its hash is over this text
     */
    record OwnBallot(
            int revision,
            @JsonRawValue String choice,
            String choiceText,
            String weight,
            @Nullable String reason,
            Instant castAt,
            @JsonRawValue String receipt,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String signature) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list("votes", votes(personId), (vote, entry) -> write(vote, personId, entry));
    }

    private void write(Vote vote, UUID personId, PersonalDataDocument entry) throws IOException {
        UUID proposalId = vote.box().proposalId();
        entry.value("proposalId", proposalId);
        entry.value("spaceId", vote.box().spaceId());
        // Earlier releases did not store titles.
        entry.value(
                "title",
                vote.title() == null
                        ? titles.fetchAndStore(List.of(proposalId)).get(proposalId)
                        : vote.title());
        entry.value("state", vote.status().nameAt(clock.instant()));
        entry.value("endsAt", vote.status().endsAt());
        entry.value("weight", vote.weight());
        if (!vote.scale().equals(WeightScale.PLAIN)) {
            entry.value("weightDecimals", vote.scale().decimals());
            entry.value("weightUnit", vote.scale().unit());
        }
        entry.value("ballot", vote.ballot());
        if (vote.ballot().revision() > 1) {
            entry.list("replacedBallots", replaced(vote, personId));
        }
    }

    private static PageQuery<Vote> votes(UUID personId) {
        return (connection, last) -> {
            Instant castAt = last == null ? BEGINNING : last.firstCastAt();
            UUID proposalId = last == null ? Ids.BEFORE_ALL : last.box().proposalId();
            return Sql.of(VOTES, personId, castAt, castAt, proposalId)
                    .list(connection, BallotPersonalData::vote);
        };
    }

    private static PageQuery<OwnBallot> replaced(Vote vote, UUID personId) {
        return (connection, last) ->
                Sql.of(REPLACED, vote.box().proposalId(), personId)
                        .with(last == null ? 0 : last.revision(), vote.ballot().revision())
                        .list(connection, row -> ballot(row, vote.box()));
    }

    private static Vote vote(ResultSet row) throws SQLException {
        Box box = BoxRows.read(row);
        return new Vote(
                box,
                BoxRows.readStatus(row, box),
                row.getString("title"),
                Columns.instant(row, "first_cast_at"),
                row.getString("present_weight"),
                WeightScale.read(row),
                ballot(row, box));
    }

    private static OwnBallot ballot(ResultSet row, Box box) throws SQLException {
        String choice = row.getString("choice");
        byte[] signature = row.getBytes("signature");
        return new OwnBallot(
                row.getInt("revision"),
                choice,
                ChoiceText.of(box, choice),
                row.getString("weight"),
                row.getString("reason"),
                Columns.instant(row, "cast_at"),
                row.getString("receipt"),
                signature == null ? null : Hex.of(signature));
    }
}
