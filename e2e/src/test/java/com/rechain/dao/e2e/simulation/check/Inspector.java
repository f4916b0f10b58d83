package com.rechain.dao.e2e.simulation.check;

import com.rechain.dao.e2e.simulation.act.Club;
import com.rechain.dao.e2e.simulation.act.Wire;
import com.rechain.dao.e2e.simulation.model.Meeting;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Poll;
import com.rechain.dao.e2e.simulation.model.Rule;
import com.rechain.dao.e2e.support.Verifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides which pages are read after a step. */
public final class Inspector {
    private final Club club;

    /** The states in which the votes were last found in order. */
    private final Map<String, Poll.State> inspected = new HashMap<>();

    public Inspector(Club club) {
        this.club = club;
    }

    /**
     * Reads the common pages and those of {@code involved}. When a vote begins or ends, it reads
     * those of everyone.
     */
    public void inspect(Model model, Set<Name> involved) {
        Pages pages = new Pages(club);
        List<Poll> due = model.polls.stream().filter(poll -> poll.isOpen() || isNew(poll)).toList();
        List<Name> readers =
                model.members.keySet().stream()
                        .filter(name -> !model.withoutAccount.contains(name))
                        .filter(name ->
                                involved.contains(name) || due.stream().anyMatch(this::isNew))
                        .toList();
        Rule.AGREEMENT.requireSame(
                "the list of members",
                Pages.lines(
                        pages.get(club.spacePath("/members")).path("items"),
                        member ->
                                pages.name(member.path("userId"))
                                        + "="
                                        + member.path("weight").asText()),
                Pages.lines(model.members));
        if (model.draft != null) {
            Rule.EDITS.requireSame(
                    "the draft",
                    Wire.text(pages.get(Club.votePath(model.draft.id))),
                    model.draft.text);
        }
        if (!model.meetings.isEmpty()) {
            new AgendaCheck(pages, model.meetings.getLast()).all();
            new HallCheck(pages, model, model.meetings.getLast()).all(readers);
        }
        for (Poll poll : due) {
            new VoteCheck(pages, model, poll).all();
            readers.forEach(name -> new VoterCheck(pages, poll, name).all());
        }
        due.forEach(poll -> inspected.put(poll.id, poll.state));
    }

    /** For the end, when no vote is open. */
    public void inspectRecords(Model model) {
        new MailCheck(new Pages(club), model).all();
        model.meetings.stream()
                .filter(meeting -> meeting.state == Meeting.State.FINISHED)
                .forEach(meeting -> verify("/m/" + meeting.id));
        model.polls.stream()
                .filter(poll -> poll.meeting == null && poll.state == Poll.State.COUNTED)
                .forEach(poll -> verify("/p/" + poll.id));
    }

    private boolean isNew(Poll poll) {
        return inspected.get(poll.id) != poll.state;
    }

    private static void verify(String page) {
        String verdict = Verifier.ofPage(page);
        Rule.ARCHIVE.require(
                verdict.contains("\nVERIFIED") && !verdict.contains("WRONG"),
                "the verdict",
                verdict);
    }
}
