package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.Forms;
import com.rechain.dao.tally.verify.check.VoteEntries;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The public log's records of a meeting or of a canceled vote, in log order.
 *
 * @param positions each record's position in the whole log
 */
record LoggedRecords(List<JsonNode> all, List<Long> positions) {

    /** Reads the records, and checks that they and their ballots cover all entries of this id. */
    static LoggedRecords check(Archive archive, UUID id, VoteEntries entries, Findings findings) {
        SortedMap<Integer, JsonNode> records = new TreeMap<>();
        archive.eachLine(
                ArchiveFile.RECORDS,
                line -> {
                    JsonNode fields = Forms.record(line, findings);
                    int number = entries.explain(Sha256.hex(line)).orElse(-1);
                    if (findings.require(
                            number >= 0 && Fields.id(fields, "proposalId").equals(id),
                            "A record %s is not in the log: it was changed or added.",
                            Fields.text(fields, "kind"))) {
                        records.put(number, fields);
                        if (is(fields, Kind.BALLOT)
                                && entries.numberOf(Fields.text(fields, "ballotHash"))
                                        == number + 1) {
                            entries.explain(number + 1);
                        }
                    }
                });
        findings.require(
                IntStream.range(0, entries.count()).allMatch(entries::isExplained),
                "The log has entries of %s that the archive does not explain.",
                id);
        return new LoggedRecords(
                List.copyOf(records.values()),
                records.keySet().stream().map(entries::positionOf).toList());
    }

    static boolean is(JsonNode record, Kind kind) {
        return record.path("kind").asText().equals(kind.name());
    }

    List<JsonNode> of(Kind kind) {
        return all.stream().filter(record -> is(record, kind)).toList();
    }

    /** The position in the log of the first record of a kind. */
    Optional<Long> positionOf(Kind kind) {
        return of(kind).stream().findFirst().map(all::indexOf).map(positions::get);
    }

    /** Whether the first record is the only one of this kind. */
    boolean beginWith(Kind kind) {
        return of(kind).size() == 1 && is(all.getFirst(), kind);
    }
}
