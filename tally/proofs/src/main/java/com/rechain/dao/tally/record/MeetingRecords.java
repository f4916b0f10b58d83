package com.rechain.dao.tally.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.meeting.Attendance;
import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.tally.meeting.JournalFile;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.outcome.Present;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds a meeting's records for the public log; see {@code docs/formats/meeting.md}. */
public final class MeetingRecords {

    private MeetingRecords() {}

    /** An agenda item in the notice. A heading has no vote, so its hashes are null. */
    public record Item(
            UUID itemId,
            String title,
            @Nullable String textHash,
            List<String> choices,
            @Nullable String rulesHash) {}

    /**
     * @param proxyLimit null for no limit, and 0 for no proxies
     */
    public static VoteRecord notice(
            UUID meetingId,
            UUID spaceId,
            String title,
            String form,
            Instant at,
            @Nullable Integer proxyLimit,
            boolean paper,
            List<Item> items) {
        VoteRecord notice =
                new VoteRecord(Kind.NOTICE, meetingId)
                        .with("spaceId", spaceId)
                        .with("title", title)
                        .with("form", form)
                        .with("at", at)
                        .with("proxyLimit", proxyLimit)
                        .with("paper", paper);
        ArrayNode agenda = notice.array("items");
        for (Item item : items) {
            ObjectNode json =
                    agenda.addObject()
                            .put("itemId", item.itemId().toString())
                            .put("title", item.title())
                            .put("textHash", item.textHash())
                            .put("rulesHash", item.rulesHash());
            item.choices().forEach(json.putArray("choices")::add);
        }
        return notice;
    }

    public static VoteRecord officers(
            UUID meetingId, UUID chair, @Nullable UUID secretary, Collection<UUID> tellers) {
        return new VoteRecord(Kind.OFFICERS, meetingId)
                .with("chair", chair)
                .with("secretary", secretary)
                .withAll("tellers", sorted(tellers));
    }

    public static VoteRecord opened(UUID meetingId, UUID itemId, UUID voteId) {
        return new VoteRecord(Kind.OPENED, meetingId).with("itemId", itemId).with("voteId", voteId);
    }

    /** The vote on an amendment has the item's new title and text as its own. */
    public static VoteRecord openedAmendment(
            UUID meetingId, UUID itemId, UUID voteId, String baseHash, List<String> newChoices) {
        return opened(meetingId, itemId, voteId)
                .with("baseHash", baseHash)
                .withAll("newChoices", newChoices);
    }

    public static VoteRecord openedSecondRound(
            UUID meetingId, UUID itemId, UUID voteId, UUID firstVoteId) {
        return opened(meetingId, itemId, voteId).with("secondRoundOf", firstVoteId);
    }

    /** An amendment is adopted either by a vote or by the chair. */
    public static VoteRecord amended(
            UUID meetingId,
            UUID itemId,
            String oldHash,
            String newHash,
            @Nullable UUID voteId,
            @Nullable UUID by) {
        return new VoteRecord(Kind.AMENDED, meetingId)
                .with("itemId", itemId)
                .with("oldHash", oldHash)
                .with("newHash", newHash)
                .with("voteId", voteId)
                .with("by", by);
    }

    public static VoteRecord minutes(
            UUID meetingId, Journal journal, String notes, UUID by, Instant at) {
        JournalFile file =
                new JournalFile(journal.lines().stream().map(JournalFile.Entry::of).toList());
        return minutes(meetingId, file, notes, by, at);
    }

    public static VoteRecord minutes(
            UUID meetingId, JournalFile journal, String notes, UUID by, Instant at) {
        return new VoteRecord(Kind.MINUTES, meetingId)
                .with("journalHash", journal.hash())
                .with("notesHash", Sha256.hex(notes))
                .with("by", by)
                .with("at", at);
    }

    /**
     * @param heldAt when the vote was held, if it is entered afterwards
     */
    public static VoteRecord published(
            VoteRecord published, UUID meetingId, @Nullable Instant heldAt) {
        published.with("meetingId", meetingId);
        return heldAt == null ? published : published.with("heldAt", heldAt);
    }

    /**
     * @param journalLines the length of the attendance log from which the proxies were taken
     */
    public static VoteRecord electorate(
            VoteRecord electorate, Collection<UUID> excluded, int journalLines) {
        return electorate.withAll("excluded", sorted(excluded)).with("journalLines", journalLines);
    }

    /**
     * @param excludedWeight the own weight that the excluded members would have had
     * @param registerHash a hash that stays equal between votes while the member list is unchanged
     */
    public static VoteRecord electorate(
            VoteRecord electorate,
            Collection<UUID> excluded,
            int journalLines,
            BigInteger excludedWeight,
            String registerHash) {
        return electorate(electorate, excluded, journalLines)
                .with("excludedWeight", excludedWeight)
                .with("registerHash", registerHash);
    }

    /**
     * Any vote can be canceled, also outside a meeting.
     *
     * @param by null if the platform has canceled it
     */
    public static VoteRecord canceled(UUID voteId, @Nullable UUID by) {
        return new VoteRecord(Kind.CANCELED, voteId).with("by", by);
    }

    public static VoteRecord endMoved(UUID voteId, Instant endsAt, UUID by, Instant at) {
        return new VoteRecord(Kind.END_MOVED, voteId)
                .with("endsAt", endsAt)
                .with("reason", "CHAIR")
                .with("by", by)
                .with("at", at);
    }

    /**
     * The tellers' record ("sheet") of named paper ballots, which get the time {@code at}.
     *
     * @param rows the canonical choice of each voter whose paper counts
     * @param setAside the voters whose paper is ignored, because they cast a ballot themselves
     */
    public static VoteRecord paper(
            UUID voteId,
            UUID enteredBy,
            UUID confirmedBy,
            Instant at,
            Map<UUID, String> rows,
            Collection<UUID> setAside) {
        return sheet(voteId, enteredBy, confirmedBy, at, rows.keySet())
                .withAll(
                        "choices",
                        rows.entrySet().stream()
                                .sorted(
                                        Map.Entry.comparingByKey(
                                                Comparator.comparing(UUID::toString)))
                                .map(Map.Entry::getValue)
                                .toList())
                .withAll("setAside", sorted(setAside));
    }

    /** The record of anonymous paper totals. Its ballots get {@code at} and {@link Urn#choice}. */
    public static VoteRecord urn(
            UUID voteId,
            UUID enteredBy,
            UUID confirmedBy,
            Instant at,
            Collection<UUID> voters,
            Urn urn) {
        return sheet(voteId, enteredBy, confirmedBy, at, voters)
                .withAll("totals", urn.totals().stream().map(BigInteger::toString).toList())
                .with("blank", urn.blank());
    }

    /**
     * @param journalLines the length of the attendance log from which the attendance was taken
     */
    public static VoteRecord attended(UUID voteId, Attendance attendance, int journalLines) {
        return new VoteRecord(Kind.ATTENDED, voteId)
                .withAll("inPerson", sorted(attendance.inPerson()))
                .withAll("represented", sorted(attendance.represented()))
                .with("voters", attendance.present().voters())
                .with("weight", attendance.present().weight())
                .with("journalLines", journalLines);
    }

    /**
     * The attendance, with the paper that is not counted.
     *
     * @param removedRows the voters who had a row on the sheet, and are not on a confirmed one
     * @param waivedBy the officers who decided to count without paper, first the one who asked
     */
    public static VoteRecord attended(
            UUID voteId,
            Attendance attendance,
            int journalLines,
            Collection<UUID> removedRows,
            List<UUID> waivedBy) {
        return attended(voteId, attendance, journalLines)
                .withAll("removedRows", sorted(removedRows))
                .withAll("waivedBy", waivedBy.stream().map(UUID::toString).toList());
    }

    /** Reads the numbers of a record that {@link #attended} has written. */
    public static Present present(String attended) {
        JsonNode fields = StrictJson.parse(attended).orElseThrow();
        return new Present(fields.path("voters").asLong(), number(fields.path("weight")));
    }

    /** Reads the totals of a sheet's record; empty for a sheet with names. */
    public static Optional<Urn> urnOf(String paper) {
        return Optional.of(StrictJson.parse(paper).orElseThrow())
                .filter(fields -> fields.has("totals"))
                .map(fields ->
                        new Urn(
                                fields.path("totals")
                                        .valueStream()
                                        .map(MeetingRecords::number)
                                        .toList(),
                                number(fields.path("blank"))));
    }

    private static VoteRecord sheet(
            UUID voteId, UUID enteredBy, UUID confirmedBy, Instant at, Collection<UUID> voters) {
        return new VoteRecord(Kind.PAPER, voteId)
                .with("enteredBy", enteredBy)
                .with("confirmedBy", confirmedBy)
                .with("at", at)
                .withAll("voters", sorted(voters));
    }

    private static BigInteger number(JsonNode digits) {
        if (!digits.asText().matches("[0-9]{1,60}")) {
            throw new IllegalArgumentException("a weight is expected");
        }
        return new BigInteger(digits.asText());
    }

    private static List<String> sorted(Collection<UUID> ids) {
        return ids.stream().map(UUID::toString).sorted().toList();
    }
}
