package com.rechain.dao.tally.meeting;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state machine for the steps of a meeting. The services replay a meeting and ask it before
 * they take the next step, and the verifiers replay the log. Each method takes one step, or leaves
 * the state as it is and returns the rule that the step breaks.
 *
 * <pre>
 * meeting: notice → officers → (officers | corrected | amended | opened | ended)* → minutes
 * item:    (amended | opened AMENDMENT, ended)* → (opened MOTION or SECOND_ROUND, ended)*
 * </pre>
 *
 * <p>A vote that is canceled or has no ballot leaves its item as it was, and the notice can still
 * be corrected. Votes on different items may overlap. A caller that knows how a vote has ended, but
 * not when, calls {@link #ended} directly after {@link #opened}.
 */
public final class MeetingOrder {

    /** The subject of a vote within its item. */
    public enum Question {
        AMENDMENT,
        MOTION,
        SECOND_ROUND
    }

    /** How a vote has ended. */
    public enum Ending {
        DECIDED,
        /** It has a result, but its totals stayed encrypted. */
        SEALED,
        CANCELED,
        /** It has a result without any ballot, and has not succeeded. */
        EMPTY
    }

    /** The rule that a step breaks. */
    public enum Breach {
        /** A meeting must begin with exactly one notice, and then name its officers. */
        NOT_NOTICED,
        /** No step is allowed after the minutes. */
        FINISHED,
        /** A vote is opened once, and then ends once. */
        VOTE_OUT_OF_TURN,
        /** An item's next step, and the minutes, wait until its vote has ended. */
        VOTE_RUNNING,
        /** An item cannot be amended once a vote on it has a result with ballots. */
        ITEM_VOTED,
        /** A live meeting's notice cannot be corrected once a vote has decided something. */
        MEETING_VOTED,
        /** A second round needs a result of the first. */
        NO_FIRST_ROUND,
        /**
         * A postal meeting votes once on each item. Only a vote that stayed encrypted is repeated,
         * on paper.
         */
        POSTAL
    }

    private enum Phase {
        NEW,
        NOTICED,
        SITTING,
        FINISHED
    }

    private static final class Vote {
        final Question question;
        @Nullable Ending ending;

        Vote(Question question) {
            this.question = question;
        }

        boolean hasDecided() {
            return ending == Ending.DECIDED || ending == Ending.SEALED;
        }
    }

    private final Map<UUID, Vote> votes = new HashMap<>();
    private final Map<UUID, List<Vote>> items = new HashMap<>();
    private Phase phase = Phase.NEW;
    private boolean isPostal;

    public Optional<Breach> notice(boolean postal) {
        if (phase != Phase.NEW) {
            return Optional.of(Breach.NOT_NOTICED);
        }
        phase = Phase.NOTICED;
        isPostal = postal;
        return Optional.empty();
    }

    public Optional<Breach> officers() {
        if (phase == Phase.NOTICED) {
            phase = Phase.SITTING;
        }
        return checkInSession();
    }

    /** Corrects the notice. Postal votes may keep running, because their terms do not change. */
    public Optional<Breach> corrected() {
        List<Vote> all = isPostal ? List.of() : List.copyOf(votes.values());
        return checkInSession()
                .or(() -> checkAllEnded(all))
                .or(() -> breachIf(all.stream().anyMatch(Vote::hasDecided), Breach.MEETING_VOTED));
    }

    public Optional<Breach> amended(UUID itemId) {
        return checkInSession().or(() -> checkAmendable(votesOn(itemId)));
    }

    /**
     * @param isAfterwards whether the vote was held on paper, and is entered now
     */
    public Optional<Breach> opened(
            UUID itemId, UUID voteId, Question question, boolean isAfterwards) {
        List<Vote> earlier = votesOn(itemId);
        Optional<Breach> breach =
                checkInSession()
                        .or(() -> breachIf(votes.containsKey(voteId), Breach.VOTE_OUT_OF_TURN))
                        .or(() -> checkVotable(earlier, question, isAfterwards));
        if (breach.isEmpty()) {
            earlier.add(new Vote(question));
            votes.put(voteId, earlier.getLast());
        }
        return breach;
    }

    public Optional<Breach> ended(UUID voteId, Ending ending) {
        Vote vote = votes.get(voteId);
        if (vote == null || vote.ending != null) {
            return Optional.of(Breach.VOTE_OUT_OF_TURN);
        }
        vote.ending = ending;
        return Optional.empty();
    }

    public Optional<Breach> minutes() {
        Optional<Breach> breach =
                checkInSession().or(() -> checkAllEnded(List.copyOf(votes.values())));
        if (breach.isEmpty()) {
            phase = Phase.FINISHED;
        }
        return breach;
    }

    private Optional<Breach> checkInSession() {
        return switch (phase) {
            case NEW, NOTICED -> Optional.of(Breach.NOT_NOTICED);
            case SITTING -> Optional.empty();
            case FINISHED -> Optional.of(Breach.FINISHED);
        };
    }

    private Optional<Breach> checkVotable(
            List<Vote> earlier, Question question, boolean isAfterwards) {
        return switch (question) {
            case AMENDMENT -> checkAmendable(earlier);
            case MOTION ->
                    breachIf(isPostal && !isPostalVoteAllowed(earlier, isAfterwards), Breach.POSTAL)
                            .or(() -> checkAllEnded(earlier));
            case SECOND_ROUND ->
                    breachIf(isPostal, Breach.POSTAL)
                            .or(() -> checkAllEnded(earlier))
                            .or(() -> breachIf(!hasResult(earlier), Breach.NO_FIRST_ROUND));
        };
    }

    private Optional<Breach> checkAmendable(List<Vote> earlier) {
        boolean isVoted =
                earlier.stream()
                        .anyMatch(vote -> vote.question != Question.AMENDMENT && vote.hasDecided());
        return breachIf(isPostal, Breach.POSTAL)
                .or(() -> breachIf(isVoted, Breach.ITEM_VOTED))
                .or(() -> checkAllEnded(earlier));
    }

    private static boolean isPostalVoteAllowed(List<Vote> earlier, boolean isAfterwards) {
        if (earlier.isEmpty()) {
            return !isAfterwards;
        }
        return isAfterwards
                && earlier.getFirst().ending == Ending.SEALED
                && earlier.stream().skip(1).allMatch(vote -> vote.ending == Ending.CANCELED);
    }

    private static boolean hasResult(List<Vote> earlier) {
        return earlier.stream()
                .anyMatch(
                        vote -> vote.question == Question.MOTION && vote.ending != Ending.CANCELED);
    }

    private static Optional<Breach> checkAllEnded(List<Vote> earlier) {
        return breachIf(
                earlier.stream().anyMatch(vote -> vote.ending == null), Breach.VOTE_RUNNING);
    }

    private static Optional<Breach> breachIf(boolean isBroken, Breach breach) {
        return isBroken ? Optional.of(breach) : Optional.empty();
    }

    private List<Vote> votesOn(UUID itemId) {
        return items.computeIfAbsent(itemId, _ -> new ArrayList<>());
    }
}
