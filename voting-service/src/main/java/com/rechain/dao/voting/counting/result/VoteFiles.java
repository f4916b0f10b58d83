package com.rechain.dao.voting.counting.result;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.paper.UrnCount;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.Writer;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Writes a certified vote as a vote file ({@code docs/formats/vote-file.md}). Each page of ballots
 * is a separate query, so that a slow client does not hold a database connection.
 */
@ApplicationScoped
class VoteFiles {
    static final int PAGE = 2_000;

    // Skips ballots without weight, such as a delegate's whose weight was all taken back.
    private static final String READ =
            """
            SELECT voter_id, choice, weight FROM ballot FORCE INDEX (PRIMARY)
            WHERE proposal_id = ? AND voter_id > ? AND weight > 0 ORDER BY voter_id LIMIT ?\
            """;

    private final ReplicaReads reads;

    VoteFiles(ReplicaReads reads) {
        this.reads = reads;
    }

    private record Ballot(UUID voterId, String choice, BigInteger weight) {}

    /**
     * Writes the file. Throws, leaving it incomplete, if the ballots do not add up to the result.
     *
     * @param requiredMicros a time on the primary's clock at which the result was already certified
     */
    void write(Box box, StoredResult stored, long requiredMicros, Writer out) throws IOException {
        JsonNode result = StrictJson.parse(stored.document()).orElseThrow();
        ArrayNode choices = JsonNodeFactory.instance.arrayNode();
        box.choices().forEach(choices::add);
        UrnCount count =
                reads.read(requiredMicros, connection -> UrnCount.find(connection, box)).value();
        out.write(
                "{\"choices\":%s,\n\"rules\":%s,\n\"eligible\":%s,\n%s\"ballots\":["
                        .formatted(
                                choices,
                                box.rules().canonical(),
                                result.path("eligible"),
                                urn(count)));
        Count written = writeBallots(box.proposalId(), requiredMicros, out).plus(count.inUrn());
        Count cast =
                new Count(
                        new BigInteger(result.at("/cast/weight").asText()),
                        result.at("/cast/ballots").asLong());
        if (!written.equals(cast)) {
            throw new IllegalStateException(
                    "The ballots of %s are %s, but its result has %s"
                            .formatted(box.proposalId(), written, cast));
        }
        out.write("\n]}\n");
    }

    private static String urn(UrnCount count) {
        Urn urn = count.urn();
        if (urn == null) {
            return "";
        }
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        urn.totals().stream().map(BigInteger::toString).forEach(json.putArray("totals")::add);
        json.put("blank", urn.blank().toString())
                .put("weight", count.inUrn().weight().toString())
                .put("ballots", Long.toString(count.inUrn().ballots()));
        return "\"urn\":" + json + ",\n";
    }

    private Count writeBallots(UUID proposalId, long requiredMicros, Writer out)
            throws IOException {
        Count written = Count.ZERO;
        String separator = "\n";
        List<Ballot> page = page(proposalId, Ids.BEFORE_ALL, requiredMicros);
        while (!page.isEmpty()) {
            Map<String, Integer> identicalBallots = new TreeMap<>();
            for (Ballot ballot : page) {
                if (Box.isInUrn(ballot.choice())) {
                    continue;
                }
                String fields = ballot.choice() + ",\"weight\":\"" + ballot.weight() + '"';
                identicalBallots.merge(fields, 1, Integer::sum);
                written = written.plus(Count.ofOne(ballot.weight()));
            }
            for (Map.Entry<String, Integer> one : identicalBallots.entrySet()) {
                out.write(
                        separator
                                + "{\"choice\":"
                                + one.getKey()
                                + ",\"count\":"
                                + one.getValue()
                                + "}");
                separator = ",\n";
            }
            page =
                    page.size() < PAGE
                            ? List.of()
                            : page(proposalId, page.getLast().voterId(), requiredMicros);
        }
        return written;
    }

    private List<Ballot> page(UUID proposalId, UUID after, long requiredMicros) {
        return reads.read(
                        requiredMicros,
                        connection ->
                                Sql.of(READ, proposalId, after, PAGE)
                                        .list(connection, VoteFiles::ballot))
                .value();
    }

    private static Ballot ballot(ResultSet row) throws SQLException {
        return new Ballot(Columns.id(row, 1), row.getString(2), Columns.number(row, 3));
    }
}
