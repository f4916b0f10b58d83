package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.BallotKey;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CastOutcome.Accepted;
import com.rechain.dao.voting.box.ballot.CastOutcome.KeyReused;
import com.rechain.dao.voting.box.ballot.CastOutcome.Repeated;
import com.rechain.dao.voting.box.ballot.CastOutcome.Replaced;
import com.rechain.dao.voting.box.ballot.CastOutcome.Replayed;
import com.rechain.dao.voting.box.ballot.CurrentBallot;
import com.rechain.dao.voting.box.ballot.KeyedRequest;
import com.rechain.dao.voting.box.ballot.KeyedRequest.ScopedKey;
import com.rechain.dao.voting.box.ballot.Receipt;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.writer.decision.BatchFacts.UsedKey;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The rows that one transaction writes for a batch of ballots. The ballots are decided one by one
 * in their order, so a later ballot of a voter sees the earlier one. Pure: it does not read the
 * database.
 */
public final class BatchPlan {

    /** A ballot that will be recorded. */
    public record RecordedCast(SubmittedBallot cast, Receipt receipt) {}

    /**
     * The last ballot of a voter in this batch, which becomes the current one.
     *
     * @param replaces the revision that is current in the database, 0 if there is none
     */
    public record NewCurrentBallot(Receipt receipt, int replaces) {}

    /** A counter of the tally. Counters are locked in this order. */
    public record Counter(UUID proposalId, String choice) implements Comparable<Counter> {
        @Override
        public int compareTo(Counter other) {
            int order = proposalId.compareTo(other.proposalId);
            return order != 0 ? order : choice.compareTo(other.choice);
        }
    }

    /** An idempotency key that this batch uses. */
    public record IdempotencyKeyUse(KeyedRequest request, String receipt) {}

    private final BatchFacts facts;
    private final Map<BallotKey, CurrentBallot> ballots;
    private final Map<BallotKey, BigInteger> weights;
    private final Map<ScopedKey, UsedKey> keys;
    private final DelegationOverrides overrides;
    private final List<CastOutcome> outcomes = new ArrayList<>();
    private final List<RecordedCast> recorded = new ArrayList<>();
    private final Map<BallotKey, NewCurrentBallot> currents = new LinkedHashMap<>();
    private final CounterChanges counters = new CounterChanges();
    private final List<IdempotencyKeyUse> used = new ArrayList<>();

    private BatchPlan(BatchFacts facts) {
        this.facts = facts;
        this.ballots = new HashMap<>(facts.current());
        this.weights = new HashMap<>(facts.weights());
        this.keys = new HashMap<>(facts.keys());
        this.overrides = new DelegationOverrides(facts.liveFlows());
    }

    public static BatchPlan of(List<SubmittedBallot> casts, BatchFacts facts) {
        BatchPlan plan = new BatchPlan(facts);
        casts.forEach(cast -> plan.outcomes.add(plan.decide(cast)));
        return plan;
    }

    private CastOutcome decide(SubmittedBallot cast) {
        KeyedRequest request = cast.request();
        UsedKey before = request == null ? null : keys.get(request.scopedKey());
        if (request != null && before != null) {
            return before.requestHash().equals(request.requestHash())
                    ? new Replayed(before.receipt())
                    : new KeyReused();
        }
        return switch (ruling(cast)) {
            case BallotDecision.First(BigInteger weight) -> {
                String receipt = record(cast, null, weight);
                takeBackDelegatedWeight(cast);
                yield new Accepted(receipt);
            }
            case BallotDecision.Replace(CurrentBallot current, BigInteger weight) ->
                    new Replaced(record(cast, current, weight));
            case BallotDecision.Repeat(CurrentBallot current) -> {
                recordKeyUse(request, current.receipt());
                yield new Repeated(current.receipt());
            }
            case BallotDecision.Refusal refusal -> refusal.outcome();
        };
    }

    private BallotDecision ruling(SubmittedBallot cast) {
        UUID proposalId = cast.box().proposalId();
        BoxStatus box = Objects.requireNonNull(facts.boxes().get(proposalId));
        BallotDecision decision =
                BallotRules.decide(cast, box, weights.get(cast.key()), ballots.get(cast.key()));
        UUID holderId = cast.holderId();
        // The holder's ballot is locked too, because the represented member delegates to them.
        return holderId == null
                ? decision
                : BallotRules.afterHoldersOwn(
                        decision, cast, box, ballots.get(new BallotKey(proposalId, holderId)));
    }

    private String record(
            SubmittedBallot cast, @Nullable CurrentBallot replaced, BigInteger weight) {
        int revision = replaced == null ? 1 : replaced.revision() + 1;
        Receipt receipt = Receipt.of(cast, revision, weight);
        CurrentBallot current = CurrentBallot.of(receipt);
        CurrentBallot stored = facts.current().get(cast.key());
        recorded.add(new RecordedCast(cast, receipt));
        currents.put(
                cast.key(), new NewCurrentBallot(receipt, stored == null ? 0 : stored.revision()));
        ballots.put(cast.key(), current);
        if (replaced != null) {
            counters.subtract(cast.box(), replaced);
        }
        counters.add(cast.box(), current);
        recordKeyUse(cast.request(), current.receipt());
        return current.receipt();
    }

    /** Takes a voter's weight back from their delegates, whether or not those have voted. */
    private void takeBackDelegatedWeight(SubmittedBallot cast) {
        overrides
                .takeBack(cast.key())
                .forEach((target, amount) -> {
                    weights.computeIfPresent(target, (_, weight) -> weight.subtract(amount));
                    CurrentBallot ballot = ballots.get(target);
                    if (ballot != null) {
                        changeWeight(cast, target, ballot, ballot.weight().subtract(amount));
                    }
                });
    }

    private void changeWeight(
            SubmittedBallot cast, BallotKey target, CurrentBallot ballot, BigInteger newWeight) {
        CurrentBallot lighter = ballot.withWeight(newWeight);
        ballots.put(target, lighter);
        counters.subtract(cast.box(), ballot);
        counters.add(cast.box(), lighter);
        overrides.addReweighted(
                new BallotReweighted(
                        target,
                        cast.voterId(),
                        ballot.revision(),
                        ballot.weight(),
                        newWeight,
                        cast.receivedAt(),
                        cast.traceparent()));
    }

    private void recordKeyUse(@Nullable KeyedRequest request, String receipt) {
        if (request != null) {
            keys.put(request.scopedKey(), new UsedKey(request.requestHash(), receipt));
            used.add(new IdempotencyKeyUse(request, receipt));
        }
    }

    /** One outcome per ballot, in the same order. Valid only after the transaction commits. */
    public List<CastOutcome> outcomes() {
        return outcomes;
    }

    public List<RecordedCast> recorded() {
        return recorded;
    }

    public List<NewCurrentBallot> newCurrentBallots() {
        return List.copyOf(currents.values());
    }

    /** The new current ballots whose proxy holder (or lack of one) differs from the stored one. */
    public List<Receipt> changesOfSender() {
        List<Receipt> changed = new ArrayList<>();
        currents.forEach((key, current) -> {
            CurrentBallot stored = facts.current().get(key);
            if (!Objects.equals(
                    current.receipt().castBy(), stored == null ? null : stored.holderId())) {
                changed.add(current.receipt());
            }
        });
        return changed;
    }

    /** The changes of the tally's counters, without those that are zero. */
    public Map<Counter, Count> counters() {
        return counters.all();
    }

    /** The weight that the voters of this batch take back from their delegates. */
    public DelegationOverrides overrides() {
        return overrides;
    }

    public List<IdempotencyKeyUse> usedKeys() {
        return used;
    }
}
