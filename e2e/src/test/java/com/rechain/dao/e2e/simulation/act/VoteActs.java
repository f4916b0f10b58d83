package com.rechain.dao.e2e.simulation.act;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.simulation.model.Meeting;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Poll;
import com.rechain.dao.e2e.simulation.model.Rule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** What happens in the last vote, single or in a meeting. */
final class VoteActs {
    private VoteActs() {}

    static Deed vote(Turn turn) {
        return cast(turn, Map.of(), turn.who(), poll -> poll.takesBallotOf(turn.who()));
    }

    static Deed voteFor(Turn turn) {
        return cast(
                turn,
                Map.of("onBehalfOf", turn.id(turn.whom())),
                turn.whom(),
                poll -> poll.takesBallotFor(turn.whom(), turn.who()));
    }

    static Deed withdraw(Turn turn) {
        List<String> choices = turn.poll().question.text().choices();
        String candidate = turn.pick(choices);
        return answered(
                turn,
                turn.api()
                        .put(
                                path(turn, "/withdrawals/" + (choices.indexOf(candidate) + 1)),
                                Map.of()),
                poll -> {
                    Rule.ORDER.require(
                            poll.isOpen() || poll.withdrawn.contains(candidate),
                            "a candidate withdraws after the end",
                            turn.step());
                    poll.withdraw(candidate);
                });
    }

    /** Waits for the end, so that each later step is clearly after it. */
    static Deed close(Turn turn) {
        Reply reply = turn.api().post(path(turn, "/close"), Map.of("paper", false));
        JsonNode ended = reply.succeeded() ? awaitEnd(turn) : reply.json();
        return turn.answered(
                        reply,
                        model -> {
                            Poll poll = same(turn, model);
                            if (poll.isOpen() && !ended.path("state").asText().equals("CANCELED")) {
                                model.count(poll, ended.path("runoffProposalId").asText(""));
                            }
                        })
                .dueIf(model -> isDue(turn, model));
    }

    static Deed cancel(Turn turn) {
        Meeting meeting = turn.poll().meeting;
        String path =
                meeting == null
                        ? path(turn, "/cancel")
                        : Club.meetingPath(meeting.id)
                                + "/floor/votes/"
                                + turn.poll().id
                                + "/cancel";
        return answered(
                        turn,
                        turn.api().post(path, Map.of("reason", "It was opened by mistake.")),
                        poll -> {
                            Rule.ORDER.require(
                                    poll.state != Poll.State.COUNTED,
                                    "a vote is canceled after its result",
                                    turn.step());
                            if (poll.isOpen()) {
                                poll.end(Poll.State.CANCELED);
                            }
                        })
                .dueIf(model -> isDue(turn, model));
    }

    private static Deed cast(
            Turn turn, Map<String, String> more, Name owner, Predicate<Poll> isAllowed) {
        List<String> choices = turn.poll().question.text().choices();
        List<Integer> ticks = ticks(turn);
        Map<String, Object> ballot = new HashMap<>(more);
        ballot.put("choice", turn.poll().question.terms().isElection() ? ticks : ticks.getFirst());
        return answered(
                        turn,
                        turn.api().put(path(turn, "/ballot"), ballot),
                        poll -> {
                            List<String> chosen =
                                    ticks.stream().map(tick -> choices.get(tick - 1)).toList();
                            // A repeated ballot only gets its receipt again.
                            if (!poll.hasBallot(owner, turn.who(), chosen)) {
                                Rule.WEIGHT.require(
                                        isAllowed.test(poll),
                                        "a ballot is accepted from someone who cannot cast it",
                                        turn.step());
                                poll.ballots.put(owner, chosen);
                                poll.castBy.put(owner, turn.who());
                            }
                        })
                .dueIf(model ->
                        model.members.containsKey(turn.who()) && isAllowed.test(same(turn, model)));
    }

    /** Six numbers give each of three candidates and, for two seats, each pair. */
    private static List<Integer> ticks(Turn turn) {
        int options = turn.poll().question.text().choices().size();
        int number = turn.step().number();
        int count = turn.poll().question.terms().seats() > 1 && number % 6 >= 3 ? 2 : 1;
        return IntStream.range(number, number + count)
                .mapToObj(one -> one % options + 1)
                .sorted()
                .toList();
    }

    private static JsonNode awaitEnd(Turn turn) {
        return Patience.until(
                () -> turn.club().owner().get(path(turn, "")).orFail().json(),
                proposal -> !Set.of("ACTIVE", "TALLYING").contains(proposal.path("state").asText()),
                "a closed vote gets no result");
    }

    private static boolean isDue(Turn turn, Model model) {
        return turn.who() == Name.OLGA && same(turn, model).isOpen();
    }

    private static String path(Turn turn, String below) {
        return Club.votePath(turn.poll().id) + below;
    }

    private static Poll same(Turn turn, Model model) {
        return model.poll(turn.poll().id).orElseThrow();
    }

    private static Deed answered(Turn turn, Reply reply, Consumer<Poll> ifAccepted) {
        return turn.answered(reply, model -> ifAccepted.accept(same(turn, model)));
    }
}
