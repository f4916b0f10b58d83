package com.rechain.dao.tally.verify.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.tally.meeting.JournalFile;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.tally.meeting.MeetingRules;
import com.rechain.dao.tally.meeting.TextHash;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.group.Messages;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A meeting of ten members, in the hands of an operator who can take each step honestly or not. Ada
 * is the chair, and Cem and Dora are the tellers. Ada holds the proxies of Gus and Hana, and Ben
 * that of Ivo. Jo is not there.
 */
final class OperatedMeeting {

    static final UUID ID = UUID.fromString("0198f6a2-7c00-7000-8000-5a17c3e9b000");
    static final UUID ADA = OperatedVote.ADA;
    static final UUID BEN = OperatedVote.BOB;
    static final UUID CEM = OperatedVote.CEM;
    static final UUID DORA = new UUID(0xd, 1);
    static final UUID EVA = new UUID(0xe, 1);
    static final UUID FINN = new UUID(0xf, 1);
    static final UUID GUS = new UUID(0x10, 1);
    static final UUID HANA = new UUID(0x11, 1);
    static final UUID IVO = new UUID(0x12, 1);
    static final UUID JO = new UUID(0x13, 1);
    static final Map<UUID, BigInteger> WEIGHTS =
            Map.of(ADA, 3, BEN, 3, CEM, 2, DORA, 2, EVA, 2, FINN, 2, GUS, 2, HANA, 2, IVO, 1, JO, 1)
                    .entrySet()
                    .stream()
                    .collect(
                            Collectors.toMap(
                                    Map.Entry::getKey, one -> BigInteger.valueOf(one.getValue())));

    static final Item DISCHARGE = Item.of("Discharge Ben", "{}");
    static final Item FEE =
            Item.of(
                    "A fee of 60",
                    "{'approval':{'base':'FOR_AGAINST','comparison':'GE','numerator':'3','denominator':'4'}}");
    static final Item BOARD =
            Item.of(
                    "The board",
                    "{'method':{'seats':'2'},'secret':'belenios-3.3.0','leastBallots':'3'}");

    final SignedLog log;
    final List<HallVote> votes = new ArrayList<>();
    final List<JournalLine> lines = new ArrayList<>();

    /** Keeps the entries and records under the meeting's own id. */
    final OperatedVote book;

    /** Further files of the archive. */
    final Map<String, String> added = new HashMap<>();

    /** Gives the hash that the notice has for an item. */
    Function<Item, String> hashOf = Item::hash;

    Instant now = OperatedVote.START;

    /** Whether its votes are logged as release 84c56053 did it. */
    boolean isOfEarlierVersion;

    private final Map<Integer, JournalFile.Entry> marked = new HashMap<>();
    private final Map<Kind, Consumer<VoteRecord>> forgeries = new HashMap<>();

    record Item(UUID id, String title, List<String> choices, Rules rules) {

        /** Half of the members are the quorum, and a holder has at most two proxies. */
        static Item of(String title, String rules) {
            boolean isElection = rules.contains("seats");
            ObjectNode given = (ObjectNode) Messages.parse(rules.replace('\'', '"'));
            given.putIfAbsent(
                    "quorum",
                    Messages.object()
                            .put("base", "PRESENT")
                            .put("comparison", "GE")
                            .put("numerator", "1")
                            .put("denominator", "2"));
            Rules wanted =
                    Rules.parseWithDefaults(
                                    isElection ? SystemName.APPROVAL : SystemName.BASIC, given)
                            .orElseThrow();
            return new Item(
                    UUID.nameUUIDFromBytes(title.getBytes(UTF_8)),
                    title,
                    isElection ? List.of("X", "Y", "Z") : OperatedVote.CHOICES,
                    MeetingRules.ofItem(wanted, true, 2));
        }

        Item titled(String other) {
            return new Item(id, other, choices, rules);
        }

        String hash() {
            return TextHash.of(title, Sha256.hex(""), choices);
        }
    }

    OperatedMeeting(SignedLog log) {
        this.log = log;
        book = new OperatedVote(log, "{}");
        book.id = ID;
    }

    /** From now on, records of this kind are logged with another value. */
    OperatedMeeting forging(Kind kind, String field, Object value) {
        forgeries.merge(kind, record -> record.with(field, value), Consumer::andThen);
        return this;
    }

    VoteRecord forged(VoteRecord record) {
        forgeries.getOrDefault(record.kind(), _ -> {}).accept(record);
        return record;
    }

    OperatedMeeting begin(Item... agenda) {
        append(notice(now.minus(Duration.ofDays(21)), agenda));
        append(MeetingRecords.officers(ID, ADA, null, List.of(CEM, DORA)));
        proxy(GUS, ADA, DORA)
                .proxy(HANA, ADA, DORA)
                .proxy(IVO, BEN, DORA)
                .in(ADA, BEN, CEM, DORA, EVA, FINN);
        now = now.plusSeconds(600);
        return this;
    }

    OperatedMeeting correct(Item... agenda) {
        append(
                notice(now.minusSeconds(1), agenda)
                        .with("correctedBy", ADA)
                        .with("reason", "A typo"));
        return this;
    }

    private VoteRecord notice(Instant at, Item... agenda) {
        return MeetingRecords.notice(
                        ID,
                        ADA,
                        "General meeting",
                        "HALL",
                        at,
                        2,
                        true,
                        Stream.of(agenda)
                                .map(item ->
                                        new MeetingRecords.Item(
                                                item.id(),
                                                item.title(),
                                                hashOf.apply(item),
                                                item.choices(),
                                                item.rules().hash()))
                                .toList())
                .with("startsAt", now)
                .with("endsAt", now.plus(Duration.ofHours(4)))
                .with("place", "The boathouse")
                .with("howToJoinHash", null);
    }

    OperatedMeeting proxy(UUID giverId, UUID holderId, UUID confirmedBy) {
        lines.add(
                new JournalLine(
                        JournalLine.Kind.PROXY, giverId, holderId, now, null, CEM, confirmedBy));
        return this;
    }

    OperatedMeeting in(UUID... members) {
        return enter(JournalLine.Kind.IN, members);
    }

    OperatedMeeting out(UUID... members) {
        return enter(JournalLine.Kind.OUT, members);
    }

    /** Adds a line that undoes another, or is carried over. */
    OperatedMeeting add(JournalFile.Entry entry) {
        marked.put(lines.size(), entry);
        lines.add(entry.line());
        return this;
    }

    JournalFile file() {
        return new JournalFile(
                IntStream.range(0, lines.size())
                        .mapToObj(i -> marked.getOrDefault(i, JournalFile.Entry.of(lines.get(i))))
                        .toList());
    }

    Journal journal() {
        return file().journal();
    }

    /** The first vote has the id of {@link OperatedVote}. */
    HallVote draft(Item item) {
        votes.add(
                new HallVote(
                        this,
                        new UUID(
                                ID.getMostSignificantBits(),
                                ID.getLeastSignificantBits() + 1 + votes.size()),
                        item));
        return votes.getLast();
    }

    HallVote amendment(Item item, String title) {
        HallVote vote =
                draft(
                        new Item(
                                item.id(),
                                title,
                                OperatedVote.CHOICES,
                                MeetingRules.ofAmendment(item.rules())));
        vote.opening =
                MeetingRecords.openedAmendment(ID, item.id(), vote.id, item.hash(), item.choices());
        return vote;
    }

    /** Without a vote, the chair adopts it. */
    Item amend(Item item, String title, HallVote vote) {
        append(
                MeetingRecords.amended(
                        ID,
                        item.id(),
                        item.hash(),
                        item.titled(title).hash(),
                        vote == null ? null : vote.id,
                        vote == null ? ADA : null));
        return item.titled(title);
    }

    void append(VoteRecord record) {
        book.append(forged(record));
    }

    /** Logs the minutes, and returns the archive. */
    byte[] finish() {
        append(MeetingRecords.minutes(ID, file(), "{}", ADA, now));
        Map<String, String> texts = new TreeMap<>(log.proving(book.shown));
        texts.put("meeting.json", "{\"format\":4,\"meetingId\":\"" + ID + "\"}");
        texts.put("records.jsonl", OperatedVote.lines(book.records.stream()));
        texts.put("journal.jsonl", file().text());
        texts.put("notes.json", "{}");
        texts.putAll(added);
        Map<String, byte[]> files = new TreeMap<>();
        texts.forEach((name, text) -> files.put(name, text.getBytes(UTF_8)));
        votes.forEach(vote ->
                files.put(
                        ArchiveFile.ofVote(vote.id),
                        HostileCase.zip(
                                vote.election == null ? vote.files() : vote.election.files())));
        return HostileCase.zipBytes(files);
    }

    private OperatedMeeting enter(JournalLine.Kind kind, UUID... members) {
        Stream.of(members)
                .forEach(id -> lines.add(new JournalLine(kind, id, null, now, null, CEM, null)));
        return this;
    }
}
