package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.CertifiedResult;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Compares the vote as it is shown with its records in the log. */
public final class RecordCheck {
    private final ShownVote vote;
    private final Findings findings;
    private final Map<String, List<Logged>> byKind = new HashMap<>();

    /**
     * A record that is in the log.
     *
     * @param number its place among the entries of the vote
     */
    record Logged(int number, JsonNode fields) {}

    private RecordCheck(ShownVote vote, Findings findings) {
        this.vote = vote;
        this.findings = findings;
    }

    public static RecordCheck run(
            Archive archive, ShownVote vote, VoteEntries entries, Findings findings) {
        RecordCheck check = new RecordCheck(vote, findings);
        archive.eachLine(ArchiveFile.RECORDS, line -> check.read(line, entries));
        check.byKind
                .values()
                .forEach(records -> records.sort(Comparator.comparingInt(Logged::number)));
        if (check.isLogged()) {
            check.only(Kind.PUBLISHED).ifPresent(check::publication);
            check.only(Kind.ELECTORATE).ifPresent(check::electorate);
            if (vote.hasResult()) {
                check.only(Kind.RESULT).ifPresent(check::result);
            }
            check.end();
        }
        return check;
    }

    /** Whether the log has the vote from its beginning. */
    public boolean isLogged() {
        return !all(Kind.PUBLISHED).isEmpty();
    }

    List<Logged> all(Kind kind) {
        return byKind.getOrDefault(kind.name(), List.of());
    }

    /** Whether the vote was open at this place among its entries. */
    boolean isOpenAt(int number) {
        return all(Kind.ELECTORATE).stream().allMatch(opened -> opened.number() < number)
                && Stream.of(Kind.SECRET_TALLY, Kind.RESULT)
                        .flatMap(kind -> all(kind).stream())
                        .allMatch(closed -> closed.number() > number);
    }

    private void read(String line, VoteEntries entries) {
        JsonNode fields = Fields.json(line);
        String kind = Fields.text(fields, "kind");
        OptionalInt number = entries.explain(Sha256.hex(line));
        if (findings.require(
                number.isPresent() && Fields.id(fields, "proposalId").equals(vote.id()),
                "A record %s is not in the log: it was changed or added.",
                kind)) {
            byKind.computeIfAbsent(kind, _ -> new ArrayList<>())
                    .add(new Logged(number.getAsInt(), fields));
        }
    }

    Optional<Logged> only(Kind kind) {
        List<Logged> records = all(kind);
        findings.require(
                records.size() == 1,
                "The log has %d records %s of this vote, instead of one.",
                records.size(),
                kind);
        return records.stream().findFirst();
    }

    private void publication(Logged published) {
        CertifiedResult frame = vote.frame();
        findings.require(
                published.number() == 0,
                "The log has entries of this vote before its publication.");
        compare(published, "title", vote.title(), "title");
        if (published.fields().hasNonNull("bodyHash")) {
            compare(published, "bodyHash", Sha256.hex(vote.body()), "text, or a file in it,");
        } else {
            findings.note(
                    "The log does not commit to the text: it was published during an upgrade.");
        }
        compare(published, "rulesHash", vote.rules().hash(), "hash of the rules");
        compare(published, "spaceId", frame.spaceId(), "space");
        compare(published, "startsAt", frame.startsAt(), "start");
        compare(published, "endsAt", frame.scheduledEndsAt(), "scheduled end");
        findings.require(
                Fields.texts(published.fields(), "choices").equals(frame.choices()),
                "The options, or their order, are not those in the log.");
    }

    private void electorate(Logged frozen) {
        compare(
                frozen,
                "merkleRoot",
                Fields.json(vote.document()).path("electorateRoot").asText(),
                "electorate");
    }

    private void result(Logged certified) {
        compare(certified, "resultHash", Sha256.hex(vote.document()), "result");
    }

    private void end() {
        List<Logged> moves = all(Kind.END_MOVED);
        compare(
                moves.isEmpty() ? all(Kind.PUBLISHED).getFirst() : moves.getLast(),
                "endsAt",
                vote.frame().endsAt(),
                "end");
        findings.require(all(Kind.CANCELED).isEmpty(), "The log says that this vote was canceled.");
    }

    void compare(Logged record, String field, Object shown, String what) {
        findings.require(
                record.fields().path(field).asText().equals(shown.toString()),
                "The %s is not the one in the log.",
                what);
    }
}
