package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.ArchivePage;
import com.rechain.dao.tally.record.CertifiedResult;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.Stream;

/** Compares a vote, as the platform shows it, with its records in the public log. */
public final class RecordCheck {
    private final ShownVote vote;
    private final Findings findings;
    private final Map<Kind, List<Logged>> byKind = new EnumMap<>(Kind.class);
    private final BallotRevisionCheck revisions;
    private Map<UUID, UUID> castBy = Map.of();
    private boolean reliesOnFormat1;

    /**
     * A record that is in the log.
     *
     * @param number its index among the vote's log entries
     */
    public record Logged(int number, JsonNode fields) {}

    private RecordCheck(ShownVote vote, VoteEntries entries, Findings findings) {
        this.vote = vote;
        this.findings = findings;
        revisions = new BallotRevisionCheck(entries, findings);
    }

    public static RecordCheck run(
            Archive archive, ShownVote vote, VoteEntries entries, Findings findings) {
        RecordCheck check = new RecordCheck(vote, entries, findings);
        archive.eachLine(ArchiveFile.RECORDS, line -> check.read(line, entries));
        check.byKind
                .values()
                .forEach(records -> records.sort(Comparator.comparingInt(Logged::number)));
        check.revisions.explainLabelled(check::isOpenAt);
        if (check.isLogged()) {
            check.only(Kind.PUBLISHED).ifPresent(check::checkPublication);
        }
        findings.require(
                check.isLogged() || !vote.needsLog(),
                "The archive has no record PUBLISHED, but votes with these rules are always logged.");
        if (check.hasAllBallots()) {
            check.only(Kind.ELECTORATE).ifPresent(check::checkElectorate);
        }
        // A vote that ran when the log began has only its later records.
        if (entries.count() > 0 && vote.hasResult()) {
            check.only(Kind.RESULT).ifPresent(check::checkResult);
        }
        VoteKindCheck.run(vote, check, findings);
        VoteEndCheck.run(vote, check, findings);
        check.checkPage(archive);
        return check;
    }

    /** Whether the log has the vote from its beginning. */
    public boolean isLogged() {
        return !all(Kind.PUBLISHED).isEmpty();
    }

    /** Whether the vote passes only by the weaker checks of the log's older format 1. */
    public boolean reliesOnFormat1() {
        return reliesOnFormat1;
    }

    boolean hasAllBallots() {
        return isLogged() || !all(Kind.ELECTORATE).isEmpty();
    }

    boolean isFormat2() {
        return all(Kind.PUBLISHED).stream()
                        .anyMatch(published -> published.fields().has(VoteRecord.LOG_FORMAT))
                || vote.needsFormat2();
    }

    /** Reports a claim that format 1 cannot prove. In format 2, that is a discrepancy. */
    void cannotProve(String clause, Object... values) {
        if (findings.require(!isFormat2(), "The archive does not show " + clause + ".", values)) {
            reliesOnFormat1 = true;
            findings.cannotProve(clause, values);
        }
    }

    void setCastBy(Map<UUID, UUID> holders) {
        castBy = holders;
    }

    /**
     * Maps each giver to the proxy holder who cast the giver's counted ballot. Empty until the
     * ballots are checked.
     */
    public Map<UUID, UUID> castBy() {
        return castBy;
    }

    BallotRevisionCheck revisions() {
        return revisions;
    }

    public List<Logged> all(Kind kind) {
        return byKind.getOrDefault(kind, List.of());
    }

    /** A field of the first record of a kind; missing if there is no such record. */
    public JsonNode field(Kind kind, String name) {
        return all(kind).isEmpty()
                ? MissingNode.getInstance()
                : all(kind).getFirst().fields().path(name);
    }

    /** Formats a weight with the vote's decimals. */
    public String inVotes(BigInteger weight) {
        return new BigDecimal(weight, weightDecimals()).stripTrailingZeros().toPlainString();
    }

    public int weightDecimals() {
        return Math.clamp(field(Kind.ELECTORATE, "weightDecimals").asInt(), 0, 99);
    }

    /** Whether the vote was open when its entry with this index was logged. */
    boolean isOpenAt(int number) {
        return Stream.of(Kind.ELECTORATE, Kind.SECRET_SETUP)
                        .flatMap(kind -> all(kind).stream())
                        .allMatch(opened -> opened.number() < number)
                && isBeforeCount(number);
    }

    /** Whether the entry with this index precedes the attendance, the totals and the result. */
    boolean isBeforeCount(int number) {
        return Stream.of(Kind.ATTENDED, Kind.SECRET_TALLY, Kind.RESULT)
                .flatMap(kind -> all(kind).stream())
                .allMatch(closed -> closed.number() > number);
    }

    private void read(String line, VoteEntries entries) {
        JsonNode fields = Forms.record(line, findings);
        String name = Fields.text(fields, "kind");
        Kind kind =
                Stream.of(Kind.values())
                        .filter(one -> one.name().equals(name) && belongs(one))
                        .findFirst()
                        .orElse(null);
        OptionalInt number = entries.explain(Sha256.hex(line));
        if (kind == null) {
            findings.add("A record %s is no part of such a vote.", name);
        } else if (findings.require(
                number.isPresent() && Fields.id(fields, "proposalId").equals(vote.id()),
                "A record %s is not in the log: it was changed or added.",
                kind)) {
            if (kind == Kind.BALLOT) {
                revisions.addLabel(number.getAsInt(), fields);
            } else {
                byKind.computeIfAbsent(kind, _ -> new ArrayList<>())
                        .add(new Logged(number.getAsInt(), fields));
            }
        }
    }

    private boolean belongs(Kind kind) {
        return switch (kind) {
            case SECRET_SETUP, SECRET_TALLY -> vote.rules().isSecret();
            case INVITEE_ADMITTED -> vote.rules().inviteesEligible();
            case CANDIDATE_WITHDRAWN -> vote.rules().isElection();
            case RESULT -> vote.hasResult();
            case PAPER -> vote.rules().allowsPaper();
            case ATTENDED -> vote.rules().chairEnds();
            case NOTICE, OFFICERS, AMENDED, OPENED, MINUTES -> false;
            case PUBLISHED, ELECTORATE, END_MOVED, CANCELED, BALLOT -> true;
        };
    }

    public Optional<Logged> only(Kind kind) {
        List<Logged> records = all(kind);
        findings.require(
                records.size() == 1,
                "The log has %d records %s of this vote, instead of one.",
                records.size(),
                kind);
        return records.stream().findFirst();
    }

    private void checkPublication(Logged published) {
        CertifiedResult frame = vote.frame();
        findings.require(
                published.number() == 0,
                "The log has entries of this vote before its publication.");
        compare(published, "title", vote.title(), "title");
        if (published.fields().hasNonNull("bodyHash")
                || vote.rules().chairEnds()
                || vote.rules().token() != null) {
            compare(published, "bodyHash", Sha256.hex(vote.body()), "text, or a file in it,");
        } else {
            findings.cannotProve("that the text is the one that was published");
        }
        compare(published, "rulesHash", vote.rules().hash(), "hash of the rules");
        compare(published, "spaceId", frame.spaceId(), "space");
        compare(published, "startsAt", frame.startsAt(), "start");
        compare(published, "endsAt", frame.scheduledEndsAt(), "scheduled end");
        findings.require(
                Fields.texts(published.fields(), "choices").equals(frame.choices()),
                "The options, or their order, are not those in the log.");
    }

    private void checkElectorate(Logged frozen) {
        compare(
                frozen,
                "merkleRoot",
                Fields.json(vote.document()).path("electorateRoot").asText(),
                "electorate");
    }

    private void checkResult(Logged certified) {
        compare(certified, "resultHash", Sha256.hex(vote.document()), "result");
        findings.require(
                Stream.of(Kind.ELECTORATE, Kind.SECRET_SETUP, Kind.SECRET_TALLY, Kind.END_MOVED)
                        .flatMap(kind -> all(kind).stream())
                        .allMatch(step -> step.number() < certified.number()),
                "The result was logged before the vote was over.");
    }

    private void checkPage(Archive archive) {
        if (archive.has(ArchiveFile.PAGE)) {
            findings.require(
                    archive.read(ArchiveFile.PAGE, page -> page.equals(expectedPage())),
                    "%s does not show this vote as it is.",
                    ArchiveFile.PAGE.path());
        }
    }

    private String expectedPage() {
        JsonNode result = Fields.json(vote.document());
        return ArchivePage.of(vote.title(), vote.body(), result, weightDecimals());
    }

    void compare(Logged record, String field, Object shown, String what) {
        findings.require(
                record.fields().path(field).asText().equals(shown.toString()),
                "The %s is not the one in the log.",
                what);
    }
}
