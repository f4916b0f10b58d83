package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.meeting.MeetingOrder;
import com.rechain.dao.tally.meeting.MeetingOrder.Breach;
import com.rechain.dao.tally.meeting.MeetingOrder.Ending;
import com.rechain.dao.tally.meeting.MeetingOrder.Question;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.VoteEntries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Checks the order of a meeting's steps by replaying them in {@link MeetingOrder}. */
final class StepOrderCheck {

    /**
     * A vote's positions in the public log, and its times.
     *
     * @param published the position of its first entry
     * @param frozen the position of its electorate
     * @param ended the position of its result or cancellation
     * @param heldAt when it was held, if it was on paper and entered afterwards
     * @param hasReliableOrder false if an older version logged it, which did not keep the order
     *     across shards
     */
    record VoteLogSpan(
            long published,
            long frozen,
            long ended,
            Ending ending,
            Instant startsAt,
            Optional<Instant> heldAt,
            boolean hasReliableOrder) {

        static VoteLogSpan of(MeetingVote vote, VoteEntries entries, boolean isPostal) {
            Ending ofBallots =
                    Fields.json(vote.shown().document()).has("sealed")
                            ? Ending.SEALED
                            : Ending.DECIDED;
            Function<Kind, Long> position =
                    kind ->
                            vote.records().all(kind).stream()
                                    .map(record -> entries.positionOf(record.number()))
                                    .findFirst()
                                    .orElse(Long.MAX_VALUE);
            return new VoteLogSpan(
                    entries.firstPosition(),
                    position.apply(Kind.ELECTORATE),
                    position.apply(Kind.RESULT),
                    vote.shown().decidesNothing() && !isPostal ? Ending.EMPTY : ofBallots,
                    vote.shown().frame().startsAt(),
                    vote.heldAt(),
                    !vote.records().field(Kind.ATTENDED, "removedRows").isMissingNode());
        }
    }

    private record Step(long position, Function<MeetingOrder, Optional<Breach>> take) {}

    private final List<Step> steps = new ArrayList<>();
    private final Map<UUID, VoteLogSpan> lastOfItem = new HashMap<>();
    private final Map<UUID, VoteLogSpan> lastDecided = new HashMap<>();
    private final Findings findings;
    private boolean areVotesSequential = true;

    private StepOrderCheck(Findings findings) {
        this.findings = findings;
    }

    /** Runs the check. The records must begin with the notice; unreadable votes are skipped. */
    static void run(LoggedRecords records, Map<UUID, VoteLogSpan> votes, Findings findings) {
        StepOrderCheck check = new StepOrderCheck(findings);
        long noticed = records.positions().getFirst();
        for (int i = 0; i < records.all().size(); i++) {
            check.add(records.all().get(i), records.positions().get(i), votes);
        }
        // First replay with each vote ending at once, to test the rules without log positions.
        Optional<Breach> breach = check.replay();
        if (breach.isPresent()) {
            findings.add("%s", describe(breach.get()));
            return;
        }
        check.steps.sort(Comparator.comparingLong(Step::position));
        if (check.replay().isEmpty()
                && check.areVotesSequential
                && votes.values().stream().allMatch(vote -> vote.frozen() > noticed)) {
            return;
        }
        if (findings.require(
                !votes.values().stream().allMatch(VoteLogSpan::hasReliableOrder),
                "The log has the steps of the meeting in another order than its votes: a step was logged too late, or two votes on one item have changed places.")) {
            findings.cannotProve("that the steps were taken in the order that it shows");
        }
    }

    private void add(JsonNode record, long position, Map<UUID, VoteLogSpan> votes) {
        switch (Kind.valueOf(Fields.text(record, "kind"))) {
            case NOTICE ->
                    add(
                            position,
                            order ->
                                    NoticeCorrections.isCorrection(record)
                                            ? order.corrected()
                                            : order.notice(JournalCheck.isPostal(record)));
            case OFFICERS -> add(position, MeetingOrder::officers);
            case AMENDED -> add(position, order -> order.amended(Fields.id(record, "itemId")));
            case MINUTES -> add(position, MeetingOrder::minutes);
            case OPENED ->
                    Optional.ofNullable(votes.get(Fields.id(record, "voteId")))
                            .ifPresent(vote -> addVote(record, position, vote));
            default -> throw new IllegalArgumentException("it is no step of a meeting");
        }
    }

    private void addVote(JsonNode opened, long position, VoteLogSpan vote) {
        UUID itemId = Fields.id(opened, "itemId");
        UUID voteId = Fields.id(opened, "voteId");
        Question question =
                opened.has("baseHash")
                        ? Question.AMENDMENT
                        : opened.has("secondRoundOf") ? Question.SECOND_ROUND : Question.MOTION;
        add(position, order -> order.opened(itemId, voteId, question, vote.heldAt().isPresent()));
        add(vote.ended(), order -> order.ended(voteId, vote.ending()));
        VoteLogSpan before = lastOfItem.put(itemId, vote);
        if (before != null) {
            areVotesSequential &= vote.published() > before.ended();
        }
        VoteLogSpan decided = lastDecided.get(itemId);
        if (decided != null) {
            // Officers record a paper vote's time only to the minute, so allow one minute more.
            Instant start =
                    vote.heldAt()
                            .map(at -> at.plus(JournalCheck.MAX_CLOCK_SKEW))
                            .orElse(vote.startsAt());
            findings.require(
                    !start.isBefore(decided.heldAt().orElse(decided.startsAt())),
                    "The vote %s began before the vote that it follows.",
                    voteId);
        }
        if (vote.ending() != Ending.CANCELED) {
            lastDecided.put(itemId, vote);
        }
    }

    private void add(long position, Function<MeetingOrder, Optional<Breach>> take) {
        steps.add(new Step(position, take));
    }

    private Optional<Breach> replay() {
        MeetingOrder order = new MeetingOrder();
        return steps.stream().flatMap(step -> step.take().apply(order).stream()).findFirst();
    }

    private static String describe(Breach breach) {
        return switch (breach) {
            case NOT_NOTICED -> "The meeting does not begin with its notice and its officers.";
            case FINISHED -> "The meeting has a step after its minutes.";
            case MEETING_VOTED -> "The notice was corrected after a vote had decided something.";
            case VOTE_OUT_OF_TURN -> "A vote was opened twice, or has ended twice.";
            case VOTE_RUNNING -> "A step was taken while a vote on its item was running.";
            case ITEM_VOTED -> "An item was amended after its vote.";
            case NO_FIRST_ROUND -> "A second round has no first.";
            case POSTAL ->
                    "A postal meeting votes once on each item, as the notice has it. A vote can be repeated only on paper, and if it was not decrypted.";
        };
    }
}
