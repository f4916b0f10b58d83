package com.rechain.dao.e2e.simulation.model;

import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One vote, single or in a meeting, with the voters and proxies of its start. */
public final class Poll {

    /** How far it has come. */
    public enum State {
        OPEN,
        COUNTED,
        CANCELED
    }

    public final String id;
    public final Question question;
    public final Map<Name, Integer> weights;
    public final Set<Name> excluded;

    /** The voters who were only invited at the start. */
    public final Set<Name> invitees;

    /** Those of them who have not accepted by its end. */
    public final Set<Name> invitedAtEnd = EnumSet.noneOf(Name.class);

    /** From each giver to the holder. A holder does not pass weight on. */
    public final Map<Name, Name> holders;

    /** The delegations for this vote alone, which also hold in its second round. */
    public final Map<Name, Name> ownDelegates = new EnumMap<>(Name.class);

    public final Map<Name, List<String>> ballots = new EnumMap<>(Name.class);

    /** Who has cast each ballot: its owner, or the holder as a separate one. */
    public final Map<Name, Name> castBy = new EnumMap<>(Name.class);

    public final Set<String> withdrawn = new TreeSet<>();

    /** All who were in at some time of a meeting's vote. */
    public final Set<Name> attended = EnumSet.noneOf(Name.class);

    public State state = State.OPEN;
    public boolean isSecondRound;
    public @Nullable Meeting meeting;
    public @Nullable Item item;
    public @Nullable Amendment amendment;

    Poll(String id, Question question, Model model, Map<Name, Name> proxies, Set<Name> excluded) {
        this.id = id;
        this.question = question;
        this.excluded = excluded;
        invitees = Set.copyOf(model.invited.keySet());
        weights = model.register(question.terms().oneEach());
        weights.keySet().removeAll(excluded);
        holders = new EnumMap<>(proxies);
        holders.entrySet()
                .removeIf(proxy ->
                        !weights.containsKey(proxy.getKey())
                                || !weights.containsKey(proxy.getValue()));
    }

    public boolean isOpen() {
        return state == State.OPEN;
    }

    public boolean countsForNothing() {
        return state == State.CANCELED || (state == State.COUNTED && ballots.isEmpty());
    }

    public boolean takesBallotOf(Name voter) {
        return isOpen()
                && weights.containsKey(voter)
                && (meeting == null || meeting.desk.present.contains(voter));
    }

    /** A giver's own ballot always wins. */
    public boolean takesBallotFor(Name giver, Name holder) {
        return meeting != null
                && takesBallotOf(holder)
                && holders.get(giver) == holder
                && castBy.get(giver) != giver;
    }

    public boolean hasBallot(Name owner, Name caster, List<String> choices) {
        return castBy.get(owner) == caster && choices.equals(ballots.get(owner));
    }

    /** The one whose ballot carries a member's weight. */
    public Optional<Name> carrier(Name member) {
        return Stream.of(member, holders.getOrDefault(member, member))
                .filter(ballots::containsKey)
                .findFirst();
    }

    /** Whether a voter's ballot would add weight: their own, or that of a giver. */
    public boolean hasWeightToCast(Name voter) {
        return weights.keySet().stream()
                .anyMatch(member ->
                        (member == voter || holders.get(member) == voter)
                                && carrier(member).isEmpty());
    }

    /** The voters whose weight is cast. */
    public List<Name> counted() {
        return weights.keySet().stream().filter(member -> carrier(member).isPresent()).toList();
    }

    /** The voters who count for the quorum. */
    public List<Name> present() {
        return weights.keySet().stream()
                .filter(member ->
                        carrier(member).isPresent()
                                || attended.contains(member)
                                || attended.contains(holders.get(member)))
                .toList();
    }

    /** The weight of all whose ballot has this option. */
    public int score(String option) {
        return weightOf(
                counted().stream()
                        .filter(member ->
                                ballots.getOrDefault(carrier(member).orElseThrow(), List.of())
                                        .contains(option))
                        .toList());
    }

    /** A voter's own weight, and that of their givers who have no ballot. */
    public int weightInHand(Name voter) {
        return weightOf(
                weights.keySet().stream()
                        .filter(member ->
                                member == voter
                                        || (holders.get(member) == voter
                                                && !ballots.containsKey(member)))
                        .toList());
    }

    /** The outcome of its count, or else its state. */
    public String outcome() {
        return state == State.COUNTED ? Count.of(this).outcome() : state.name();
    }

    public int weightOf(Collection<Name> voters) {
        return voters.stream().mapToInt(voter -> weights.getOrDefault(voter, 0)).sum();
    }

    public Optional<Question> secondRound() {
        return state == State.COUNTED && !isSecondRound
                ? Count.of(this).secondRound()
                : Optional.empty();
    }

    public void withdraw(String candidate) {
        withdrawn.add(candidate);
        if (item != null) {
            item.withdrawn.add(candidate);
        }
    }

    public void end(State end) {
        state = end;
        if (amendment != null) {
            amendment.waits = countsForNothing();
            if (!amendment.waits && Count.of(this).outcome().equals(Count.SUCCEEDED)) {
                amendment.item.amendTo(amendment);
            }
        }
    }
}
