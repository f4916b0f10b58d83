package com.rechain.dao.e2e.simulation.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** An item of an agenda, or the draft of a single vote. */
public final class Item {
    public final String id;
    public final Terms terms;
    public final Set<String> withdrawn = new TreeSet<>();
    public final List<Amendment> amendments = new ArrayList<>();

    /** Without the votes on its amendments. */
    public final List<Poll> polls = new ArrayList<>();

    public Text text;
    public Set<Name> excluded = Set.of();

    public Item(String id, Question question) {
        this.id = id;
        text = question.text();
        terms = question.terms();
    }

    public Question question() {
        return new Question(text, terms);
    }

    /** Its last vote that counts. */
    public Optional<Poll> lastWord() {
        return polls.reversed().stream().filter(poll -> !poll.countsForNothing()).findFirst();
    }

    public boolean isDecided() {
        return lastWord()
                .filter(poll -> !Count.of(poll).outcome().equals(Count.NO_QUORUM))
                .isPresent();
    }

    public boolean hasWaitingAmendment() {
        return amendments.stream().anyMatch(amendment -> amendment.waits);
    }

    /** What its last first round has left open. */
    public Optional<Question> secondRound() {
        return polls.reversed().stream()
                .filter(poll -> !poll.isSecondRound)
                .findFirst()
                .flatMap(Poll::secondRound);
    }

    public void amendTo(Amendment amendment) {
        Rule.EDITS.require(
                amendment.base.equals(text),
                "an amendment of an older text is adopted",
                amendment.text);
        Rule.ORDER.require(
                lastWord().isEmpty(), "an item is amended after its vote", amendment.text);
        text = amendment.text;
        amendment.waits = false;
    }

    /**
     * The same item in another meeting.
     *
     * @param listed its choices there, which may lack those who have withdrawn
     */
    public Item copy(String newId, List<String> listed) {
        List<String> choices =
                text.choices().stream()
                        .filter(one -> !withdrawn.contains(one) || listed.contains(one))
                        .toList();
        Item copy = new Item(newId, new Question(text.among(choices), terms));
        copy.excluded = excluded;
        copy.withdrawn.addAll(withdrawn);
        return copy;
    }
}
