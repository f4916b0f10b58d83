package com.rechain.dao.e2e.simulation.model;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A meeting whose notice has been sent. */
public final class Meeting {

    /** The names are those of the API. */
    public enum State {
        NOTICED,
        ENDED,
        FINISHED,
        CANCELED
    }

    public final String id;
    public final Desk desk = new Desk();
    public final List<Item> items = new ArrayList<>();

    /** With the votes on amendments. */
    public final List<Poll> polls = new ArrayList<>();

    public State state = State.NOTICED;
    public String notes = "";

    private final Model model;

    public Meeting(String id, Model model) {
        this.id = id;
        this.model = model;
    }

    public boolean isOver() {
        return state == State.FINISHED || state == State.CANCELED;
    }

    public Item item(String itemId) {
        return items.stream().filter(item -> item.id.equals(itemId)).findFirst().orElseThrow();
    }

    public List<Amendment> amendments() {
        return items.stream().flatMap(item -> item.amendments.stream()).toList();
    }

    public Amendment amendment(String amendmentId) {
        return amendments().stream()
                .filter(one -> one.id.equals(amendmentId))
                .findFirst()
                .orElseThrow();
    }

    /** The proxies between people who are still in the register. */
    public Map<Name, Name> proxies() {
        Set<Name> known = model.register(false).keySet();
        Map<Name, Name> valid = new EnumMap<>(desk.proxies);
        valid.entrySet()
                .removeIf(proxy ->
                        !known.contains(proxy.getKey()) || !known.contains(proxy.getValue()));
        return valid;
    }

    /** Freezes the voters and the proxies of a vote. */
    public Poll open(String pollId, Question question, Set<Name> excluded) {
        Poll poll = new Poll(pollId, question, model, proxies(), excluded);
        poll.meeting = this;
        poll.attended.addAll(desk.present);
        polls.add(poll);
        model.polls.add(poll);
        return poll;
    }

    public void checkIn(Name member) {
        desk.endProxy(member);
        desk.present.add(member);
        polls.stream().filter(Poll::isOpen).forEach(poll -> poll.attended.add(member));
    }

    void requireSound() {
        desk.requireSound(model.setting.proxyLimit());
        Rule.ORDER.require(
                state == State.NOTICED || polls.stream().noneMatch(Poll::isOpen),
                "a vote is open after the meeting",
                state);
        Rule.ORDER.require(
                state != State.CANCELED || polls.stream().allMatch(Poll::countsForNothing),
                "a meeting that has voted is called off",
                id);
    }
}
