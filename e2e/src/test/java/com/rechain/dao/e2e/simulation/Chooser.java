package com.rechain.dao.e2e.simulation;

import com.rechain.dao.e2e.simulation.act.Act;
import com.rechain.dao.e2e.simulation.act.Step;
import com.rechain.dao.e2e.simulation.model.Amendment;
import com.rechain.dao.e2e.simulation.model.Desk;
import com.rechain.dao.e2e.simulation.model.Item;
import com.rechain.dao.e2e.simulation.model.Meeting;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Poll;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Draws steps. Most fit the state, so that votes get somewhere. The others are anything by anyone.
 */
final class Chooser {
    private static final List<Name> ALL = List.of(Name.values());

    private final Random random;
    private final List<Step> offers = new ArrayList<>();
    private int left;

    Chooser(long seed, int steps) {
        random = new Random(seed);
        left = steps;
    }

    /** One step, or two at the same time. */
    List<Step> next(Model model) {
        if (left <= 0) {
            return List.of();
        }
        Step first = draw(model);
        Step second = random.nextInt(3) == 0 ? rival(first) : draw(model);
        List<Step> steps =
                random.nextInt(5) == 0 && first.act().goesWith(second.act())
                        ? List.of(first, second.with(true, false))
                        : List.of(first.with(false, random.nextBoolean()));
        left -= steps.size();
        return steps;
    }

    /** The same act on the same thing, by someone else if possible. */
    private Step rival(Step step) {
        return Step.of(any(step.act().allowed()), step.act(), step.whom(), step.number());
    }

    private Step draw(Model model) {
        offers.clear();
        offerRegister(model);
        model.openPoll().ifPresent(poll -> offerVote(model, poll));
        if (model.meetings.isEmpty()) {
            offerSingle(model);
        } else {
            offerMeeting(model, model.meetings.getLast());
        }
        Step step = any(offers);
        return switch (random.nextInt(16)) {
            case 0 -> Step.of(any(ALL), step.act(), step.whom(), step.number());
            case 1, 2 -> anything();
            default -> step;
        };
    }

    private Step anything() {
        Act act = any(List.of(Act.values()));
        return Step.of(any(act.allowed()), act, any(ALL), random.nextInt(6));
    }

    private void offerRegister(Model model) {
        offer(1, Act.ACCEPT, model.withoutAccount);
        offer(1, Act.JOIN, where(name -> !model.register(false).containsKey(name)));
        offer(1, Act.LEAVE, model.members.keySet());
    }

    private void offerVote(Model model, Poll poll) {
        List<Name> missing =
                where(name ->
                        model.members.containsKey(name)
                                && poll.takesBallotOf(name)
                                && !poll.ballots.containsKey(name));
        offer(30, Act.VOTE, missing);
        offer(4, Act.VOTE, ALL);
        poll.holders.forEach((giver, holder) ->
                offerAbout(
                        poll.meeting == null ? 0 : 5,
                        Act.VOTE_FOR,
                        List.of(holder),
                        List.of(giver)));
        offer(poll.question.terms().isElection() ? 2 : 0, Act.WITHDRAW_CANDIDATE);
        offer(missing.isEmpty() ? 30 : 1 + 3 * poll.ballots.size(), Act.CLOSE);
        offer(2, Act.CANCEL);
    }

    private void offerSingle(Model model) {
        boolean isIdle = model.openPoll().isEmpty();
        offerAbout(isIdle ? 10 : 3, Act.DELEGATE, model.members.keySet(), model.members.keySet());
        model.delegates.forEach((giver, holder) ->
                offerAbout(1, Act.END_DELEGATION, List.of(giver), List.of(holder)));
        if (model.draft == null) {
            offer(isIdle ? 30 : 2, Act.DRAFT);
        } else {
            offer(3, Act.EDIT_DRAFT);
            offer(isIdle ? 10 : 0, Act.PUBLISH);
        }
    }

    private void offerMeeting(Model model, Meeting meeting) {
        if (meeting.isOver()) {
            offer(30, Act.COPY);
        } else if (meeting.state == Meeting.State.ENDED) {
            offer(10, Act.RESUME);
            offer(12, Act.FINISH);
            offer(4, Act.WRITE_NOTES);
        } else {
            offerDesk(model, meeting.desk);
            offer(3, Act.WRITE_NOTES);
            if (model.openPoll().isEmpty()) {
                offerAgenda(model, meeting);
            }
        }
    }

    private void offerDesk(Model model, Desk desk) {
        Set<Name> members = model.members.keySet();
        List<Name> absent = where(name -> members.contains(name) && !desk.present.contains(name));
        int crowd = desk.present.size() < 4 ? 15 : 2;
        offer(crowd, Act.COME, absent);
        offerAbout(crowd, Act.CHECK_IN, Act.CHECK_IN.allowed(), absent);
        offer(1, Act.GO, desk.present);
        offerAbout(1, Act.CHECK_OUT, Act.CHECK_OUT.allowed(), desk.present);
        offerAbout(4, Act.GIVE_PROXY, absent, members);
        offerAbout(1, Act.GIVE_PROXY, desk.proxies.values(), members);
        offerAbout(2, Act.ENTER_PROXY, Act.ENTER_PROXY.allowed(), members);
        offerAbout(4, Act.CONFIRM_PROXY, Act.CONFIRM_PROXY.allowed(), desk.waiting.keySet());
        offerAbout(4, Act.UNDO, Act.UNDO.allowed(), desk.earlier.keySet());
        offerAbout(1, Act.UNDO_BY_TWO, List.of(Name.SAM, Name.TESS), desk.earlier.keySet());
        offerAbout(1, Act.TAKE_IN, Act.TAKE_IN.allowed(), model.invited.keySet());
        offer(1, Act.END_OWN_PROXY, desk.proxies.keySet());
        offerAbout(1, Act.END_PROXY, Act.END_PROXY.allowed(), desk.proxies.keySet());
    }

    private void offerAgenda(Model model, Meeting meeting) {
        for (Item item : meeting.items) {
            int number = meeting.items.indexOf(item);
            Act opening =
                    item.polls.isEmpty()
                            ? Act.OPEN
                            : item.polls.getLast().secondRound().isPresent()
                                    ? Act.SECOND_ROUND
                                    : Act.REPEAT;
            Name excluded = random.nextInt(4) == 0 ? any(model.members.keySet()) : Name.OLGA;
            offer(
                    opening == Act.SECOND_ROUND ? 25 : 5,
                    Step.of(Name.OLGA, opening, excluded, number));
            offer(
                    item.lastWord().isEmpty() ? 3 : 0,
                    Step.of(any(model.members.keySet()), Act.AMEND, Name.OLGA, number));
        }
        for (Amendment amendment : meeting.amendments()) {
            int number = meeting.amendments().indexOf(amendment);
            int often = amendment.waits ? 4 : 0;
            Stream.of(Act.ADMIT, Act.ADOPT, Act.OPEN_AMENDMENT, Act.OPEN_AMENDMENT)
                    .forEach(act -> offer(often, Step.of(Name.OLGA, act, Name.OLGA, number)));
            offer(often, Act.REWORD, List.of(Name.OLGA, Name.SAM));
        }
        boolean hasVoted = !meeting.polls.stream().allMatch(Poll::countsForNothing);
        offer(hasVoted ? 0 : 3, Act.CORRECT);
        offer(hasVoted ? 0 : 1, Act.POSTPONE);
        offer(hasVoted ? 0 : 1, Act.REHEARSE);
        offer(hasVoted ? 0 : 1, Act.CALL_OFF);
        offer(hasVoted ? 6 : 1, Act.END);
    }

    private void offer(int often, Act act) {
        offer(often, act, act.allowed());
    }

    private void offer(int often, Act act, Collection<Name> people) {
        if (!people.isEmpty()) {
            Name who = any(people);
            offer(often, Step.of(who, act, who, random.nextInt(6)));
        }
    }

    private void offerAbout(int often, Act act, Collection<Name> people, Collection<Name> others) {
        if (!people.isEmpty() && !others.isEmpty()) {
            offer(often, Step.of(any(people), act, any(others), random.nextInt(6)));
        }
    }

    private void offer(int often, Step step) {
        offers.addAll(Collections.nCopies(often, step));
    }

    private static List<Name> where(Predicate<Name> holds) {
        return ALL.stream().filter(holds).toList();
    }

    private <T> T any(Collection<T> some) {
        return List.copyOf(some).get(random.nextInt(some.size()));
    }
}
