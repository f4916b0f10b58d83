package com.rechain.dao.e2e.simulation.act;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.simulation.model.Item;
import com.rechain.dao.e2e.simulation.model.Meeting;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Poll;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A step with what it refers to.
 *
 * @param model the state before it. An act never changes this, but says in its {@link Deed} how
 */
record Turn(Step step, Model model, Club club) {

    /** The step has nothing to act on. */
    static final class Impossible extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    static void needs(boolean given) {
        if (!given) {
            throw new Impossible();
        }
    }

    Name who() {
        return step.who();
    }

    Name whom() {
        return step.whom();
    }

    ApiClient api() {
        return club.account(who()).orElseThrow(Impossible::new).api();
    }

    String id(Name name) {
        return club.id(name).orElseThrow(Impossible::new);
    }

    Meeting meeting() {
        needs(!model.meetings.isEmpty());
        return model.meetings.getLast();
    }

    /** The last vote, open or not. */
    Poll poll() {
        needs(!model.polls.isEmpty());
        return model.polls.getLast();
    }

    Item draft() {
        return Optional.ofNullable(model.draft).orElseThrow(Impossible::new);
    }

    <T> T pick(List<T> some) {
        return pick(some, step.number());
    }

    static <T> T pick(List<T> some, int number) {
        needs(!some.isEmpty());
        return some.get(number % some.size());
    }

    String meetingPath(String below) {
        return Club.meetingPath(meeting().id) + below;
    }

    /** The item or amendment as the person sees it now. */
    JsonNode read(String subjectId) {
        return Wire.subject(api().get(meetingPath("")).orFail().json(), subjectId);
    }

    /**
     * What a person edits: the page as it is now or, for an odd number, as they have last seen it.
     */
    Reply page(String path) {
        return club.page(who(), path, step.number() % 2 == 1, () -> api().get(path));
    }

    Deed answered(Reply reply, Consumer<Model> ifAccepted) {
        return new Deed(step, reply, ifAccepted, _ -> false);
    }

    /** The same for a change of the meeting. */
    Deed answeredIn(Reply reply, Consumer<Meeting> ifAccepted) {
        String id = meeting().id;
        return answered(reply, later -> ifAccepted.accept(later.meeting(id)));
    }
}
