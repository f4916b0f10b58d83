package com.rechain.dao.e2e.simulation.act;

import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Rule;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Joining, leaving and delegating. */
final class MemberActs {
    private MemberActs() {}

    static Deed join(Turn turn) {
        Reply reply = turn.api().post(turn.club().spacePath("/join"), Map.of());
        return turn.answered(reply, model -> model.members.putIfAbsent(turn.who(), 1))
                .dueIf(model -> !model.members.containsKey(turn.who()));
    }

    /** A member whom the desk has let in must get that same membership. */
    static Deed accept(Turn turn) {
        Turn.needs(turn.model().withoutAccount.contains(turn.who()));
        return turn.answered(
                        turn.club().accept(turn.who()),
                        model -> {
                            model.admit(turn.who());
                            model.withoutAccount.remove(turn.who());
                        })
                .dueIf(model -> model.withoutAccount.contains(turn.who()));
    }

    static Deed takeIn(Turn turn) {
        Turn.needs(turn.model().invited.containsKey(turn.whom()));
        String path = turn.club().spacePath("/meetings/" + turn.meeting().id + "/admissions");
        Reply reply =
                turn.api()
                        .post(
                                path,
                                Map.of(
                                        "invitationId",
                                        turn.club().invitation(turn.whom()),
                                        "name",
                                        turn.whom()));
        if (reply.succeeded()) {
            turn.club().note(turn.whom(), reply.text("userId"));
        }
        return turn.answered(reply, model -> model.admit(turn.whom()));
    }

    static Deed leave(Turn turn) {
        return turn.answered(
                turn.api().post(turn.club().spacePath("/leave"), Map.of()),
                model -> model.leave(turn.who()));
    }

    static Deed delegate(Turn turn) {
        boolean isForDraft = turn.step().number() % 2 == 1;
        Map<String, String> scope =
                isForDraft
                        ? Map.of("kind", "PROPOSAL", "proposalId", turn.draft().id)
                        : Map.of("kind", "SPACE");
        Reply reply =
                turn.api()
                        .put(
                                turn.club().spacePath("/delegations"),
                                Map.of(
                                        "scope",
                                        scope,
                                        "delegates",
                                        List.of(
                                                Map.of(
                                                        "delegateId",
                                                        turn.id(turn.whom()),
                                                        "basisPoints",
                                                        10_000))));
        Predicate<Model> isAllowed =
                model ->
                        turn.who() != turn.whom()
                                && model.members
                                        .keySet()
                                        .containsAll(List.of(turn.who(), turn.whom()));
        return turn.answered(
                        reply,
                        model -> {
                            Rule.ORDER.require(
                                    isAllowed.test(model),
                                    "a delegation is not between two members",
                                    turn.step());
                            (isForDraft ? model.delegatesForDraft : model.delegates)
                                    .put(turn.who(), turn.whom());
                        })
                .dueIf(isAllowed);
    }

    static Deed endDelegation(Turn turn) {
        Reply reply =
                turn.api().delete(turn.club().spacePath("/delegations/" + turn.id(turn.whom())));
        return turn.answered(
                reply,
                model ->
                        model.delegations()
                                .forEach(given -> given.remove(turn.who(), turn.whom())));
    }
}
