package com.rechain.dao.e2e.simulation.model;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A space with its members, meetings and votes, as the steps so far must have left it. */
public final class Model {
    public final Setting setting;
    public final Map<Name, Integer> members = new EnumMap<>(Name.class);
    public final Map<Name, Integer> invited = new EnumMap<>(Name.class);

    /**
     * Those who have not followed the link in their invitation, even if the desk has let them in.
     */
    public final Set<Name> withoutAccount = EnumSet.of(Name.INES);

    /** The members from the start who have never left, and so get every mail. */
    public final Set<Name> steady = EnumSet.range(Name.OLGA, Name.CEM);

    /** From each giver to the delegate: for all single votes, and for the draft. */
    public final Map<Name, Name> delegates = new EnumMap<>(Name.class);

    public final Map<Name, Name> delegatesForDraft = new EnumMap<>(Name.class);
    public final List<Meeting> meetings = new ArrayList<>();
    public final List<Poll> polls = new ArrayList<>();

    /** The next single vote. */
    public @Nullable Item draft;

    public Model(Setting setting) {
        this.setting = setting;
        setting.weights()
                .forEach((name, weight) ->
                        (steady.contains(name) ? members : invited).put(name, weight));
    }

    public void admit(Name invitee) {
        Optional.ofNullable(invited.remove(invitee))
                .ifPresent(weight -> members.put(invitee, weight));
    }

    /** Running votes keep the member. */
    public void leave(Name name) {
        members.remove(name);
        steady.remove(name);
        for (Map<Name, Name> given : delegations()) {
            given.remove(name);
            given.values().removeIf(name::equals);
        }
    }

    /** Those of all scopes. */
    public List<Map<Name, Name>> delegations() {
        return Stream.concat(
                        Stream.of(delegates, delegatesForDraft),
                        polls.stream().map(poll -> poll.ownDelegates))
                .toList();
    }

    /** The members and the invited, with their weights. */
    public Map<Name, Integer> register(boolean oneEach) {
        Map<Name, Integer> all = new EnumMap<>(members);
        all.putAll(invited);
        all.replaceAll((_, weight) -> oneEach ? 1 : weight);
        return all;
    }

    public Meeting meeting(String id) {
        return meetings.stream().filter(one -> one.id.equals(id)).findFirst().orElseThrow();
    }

    public Optional<Poll> poll(String id) {
        return polls.stream().filter(one -> one.id.equals(id)).findFirst();
    }

    public Optional<Poll> openPoll() {
        return polls.stream().filter(Poll::isOpen).findFirst();
    }

    public void publishDraft() {
        if (draft != null) {
            publish(draft.id, draft.question(), delegatesForDraft);
            draft = null;
            delegatesForDraft.clear();
        }
    }

    /**
     * Ends a vote. The second round of a single vote opens at once.
     *
     * @param nextId of that round; empty if the platform has opened none
     */
    public void count(Poll poll, String nextId) {
        poll.end(Poll.State.COUNTED);
        invited.keySet().stream().filter(poll.weights::containsKey).forEach(poll.invitedAtEnd::add);
        Optional<Question> next = poll.secondRound().filter(_ -> poll.meeting == null);
        Rule.AGREEMENT.requireSame(
                "whether a second round follows", !nextId.isEmpty(), next.isPresent());
        next.ifPresent(round -> publish(nextId, round, poll.ownDelegates).isSecondRound = true);
    }

    /**
     * Freezes the voters of a single vote. A delegation for that vote comes before the general one.
     */
    private Poll publish(String id, Question question, Map<Name, Name> forThisVote) {
        Map<Name, Name> holders = new EnumMap<>(delegates);
        holders.putAll(forThisVote);
        Poll poll = new Poll(id, question, this, holders, Set.of());
        poll.ownDelegates.putAll(forThisVote);
        polls.add(poll);
        return poll;
    }

    /** Holds for every state, however it was reached. */
    public void requireSound() {
        Rule.ORDER.require(
                polls.stream().filter(Poll::isOpen).count() <= 1, "two votes are open", "");
        meetings.forEach(Meeting::requireSound);
    }
}
