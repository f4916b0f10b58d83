package com.rechain.dao.e2e.budget;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.people.Assembly;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The budgets of a meeting's requests, as {@code docs/budgets.md} has them. The counts go to {@code
 * target/meeting-budgets.txt}.
 */
@Isolated
class MeetingBudgetIT {

    private static final int MEMBERS = 24;

    /** Consumers, relays and the sequencer work after the response. */
    private static final Pattern AFTERWARDS =
            Pattern.compile(
                    "\\binbox\\b|FROM (outbox|log_queue)|\\blog_(head|node)\\b|INTO log_entry");

    private final SoftAssertions budgets = new SoftAssertions();
    private final StringBuilder report = new StringBuilder();
    private final List<UUID> ids = new ArrayList<>();
    private WorkCounter counter;
    private Assembly meeting;
    private List<SignedIn> members;
    private Vote vote;

    @Test
    void requestsFromTheNoticeToTheArchiveKeepTheirBudgets() throws Exception {
        Community community = Community.of(MEMBERS);
        members = community.members();
        ids.add(community.spaceId());
        try (WorkCounter opened = new WorkCounter()) {
            counter = opened;
            prepare(community);
            atTheDesk();
            vote();
            onPaper();
            finish();
        } finally {
            Files.writeString(Path.of("target", "meeting-budgets.txt"), report);
        }
        budgets.assertAll();
    }

    private void prepare(Community community) throws Exception {
        List<Map<String, ?>> items =
                IntStream.range(0, 50)
                        .<Map<String, ?>>mapToObj(i -> Map.of("title", "Motion " + i))
                        .toList();
        within(
                "planning 50 items and sending the notice",
                70,
                () -> {
                    meeting = Assembly.noticed(community, List.of(members.getFirst().id()), items);
                    ids.add(meeting.id());
                });
        JsonNode item = meeting.item(1);
        within(
                "an amendment",
                40,
                () ->
                        meeting.act(
                                "/amendments",
                                Map.of(
                                        "itemId",
                                        item.path("id"),
                                        "baseHash",
                                        item.at("/text/hash"),
                                        "body",
                                        "Another text.")));
        within(
                "the register",
                20,
                () ->
                        meeting.chair()
                                .get(
                                        "/api/v1/spaces/"
                                                + community.spaceId()
                                                + "/meetings/"
                                                + meeting.id()
                                                + "/register")
                                .orFail());
    }

    private void atTheDesk() throws Exception {
        members.subList(2, MEMBERS).forEach(member -> meeting.enter("IN", member));
        within("a check-in", 20, () -> meeting.enter("IN", members.getFirst()));
        within("a proxy", 20, () -> meeting.giveProxy(members.get(1), members.getFirst()).orFail());
        within("the desk", 10, () -> meeting.chair().get(meeting.path("/floor/desk")).orFail());
        members.forEach(this::load);
        within(
                "all phones load the agenda and their own state",
                10,
                () -> members.forEach(this::load));
    }

    private void vote() throws Exception {
        JsonNode item = meeting.item(0);
        within(
                "opening a vote",
                120,
                () -> {
                    vote = meeting.open(item);
                    ids.add(vote.proposalId());
                });
        members.subList(2, 4).forEach(member -> vote.cast(member, Vote.FOR).orFail());
        SignedIn voter = members.getFirst();
        check(
                "a ballot",
                11,
                counter.of(() -> vote.cast(voter, Vote.FOR, UUID.randomUUID().toString()).orFail())
                        .about(List.of(voter.id())));
        within("the floor", 15, () -> voter.api().get(meeting.path("/floor")).orFail());
        within("closing", 25, () -> meeting.close(vote, true));
        meeting.awaitSheet(vote);
    }

    private void onPaper() throws Exception {
        String sheet = meeting.sheet(vote);
        ApiClient teller = members.getFirst().api();
        List<?> rows =
                members.stream()
                        .skip(4)
                        .map(member -> Map.of("voterId", member.id(), "choice", Vote.AGAINST))
                        .toList();
        within("reading the sheet", 10, () -> teller.get(sheet).orFail());
        within(
                "saving 20 rows",
                30,
                () -> teller.put(sheet, Map.of("version", 0, "rows", rows)).orFail());
        within(
                "handing them over",
                25,
                () -> teller.post(sheet + "/handover", Map.of("version", 1)).orFail());
        within(
                "confirming and counting them",
                110,
                () -> meeting.chair().post(sheet + "/confirmation", Map.of("version", 1)).orFail());
    }

    private void finish() throws Exception {
        within(
                "the record of one vote",
                15,
                () -> meeting.chair().get(meeting.path("/floor/record")).orFail());
        within("finishing the minutes", 65, () -> meeting.act("/floor/finish", Map.of()));
        String archive = meeting.path("/floor/archive");
        Waiting.until(() -> meeting.chair().get(archive), Reply::succeeded);
        within("the archive with one vote", 35, () -> meeting.chair().get(archive).orFail());
    }

    private void load(SignedIn member) {
        Stream.of("", "/floor/me").forEach(below -> member.api().get(meeting.path(below)).orFail());
    }

    private void within(String what, int statements, WorkCounter.Action request) throws Exception {
        check(what, statements, counter.of(request).about(ids));
    }

    private void check(String what, int statements, Work all) {
        Work work =
                all.without(statement ->
                        statement.account().startsWith("notification")
                                || AFTERWARDS.matcher(statement.text()).find());
        report.append(what).append(": ").append(work).append("\n\n");
        budgets.assertThat(work.statements().size())
                .as("%s: %s", what, work)
                .isLessThanOrEqualTo(statements);
    }
}
