package com.rechain.dao.devstack.demo;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.demo.ProposalScript.Comment;
import com.rechain.dao.devstack.demo.ProposalScript.Veto;
import com.rechain.dao.devstack.demo.VoterRotation.Ballot;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.Parallel;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A published proposal of the demo, on which members vote and comment. */
final class DemoVote {
    private static final Duration OPENS_WITHIN = Duration.ofMinutes(2);
    private static final Duration CLOSES_WITHIN = Duration.ofSeconds(40);

    /** The states before a vote opens; "" stands for an error response without a state. */
    private static final Set<String> BEFORE_THE_VOTE = Set.of("", "DRAFT", "SIGNING", "PENDING");

    private final ProposalScript script;
    private final DemoCommunity community;
    private final String path;
    private final Duration votingPeriod;

    private DemoVote(
            ProposalScript script, DemoCommunity community, String path, Duration votingPeriod) {
        this.script = script;
        this.community = community;
        this.path = path;
        this.votingPeriod = votingPeriod;
    }

    /**
     * Creates and publishes the proposal, and has members sign it if the space requires that. The
     * script's voting period is extended by {@code extraTime}.
     */
    static DemoVote publish(
            ProposalScript script, DemoCommunity community, Duration extraTime, Clock clock) {
        Duration period = script.votingPeriod().plus(extraTime);
        ApiClient author = community.member(script.author()).api();
        Map<String, Object> draft = draft(script, community, period, clock.instant());
        String path =
                "/api/v1/proposals/" + author.post("/api/v1/proposals", draft).orFail().text("id");
        DemoVote vote = new DemoVote(script, community, path, period);
        vote.sign(author.post(path + "/publish", Map.of()).orFail());
        return vote;
    }

    /** Casts the ballots as soon as the vote is open, and adds the comments. */
    void castBallotsAndComment() {
        List<Ballot> ballots = community.ballots(script);
        if (!ballots.isEmpty()) {
            Await.until(OPENS_WITHIN, () -> !BEFORE_THE_VOTE.contains(state()));
            Parallel.map(ballots, this::cast);
        }
        script.comments().forEach(comment -> comment(comment, null));
    }

    /** Waits for the result of a short vote, and vetoes it if the script says so. */
    void finish() {
        Await.until(
                votingPeriod.plus(CLOSES_WITHIN), () -> author().get(path + "/result").succeeded());
        Veto veto = script.veto();
        if (veto != null && Await.until(CLOSES_WITHIN, () -> state().equals("CHALLENGE"))) {
            ApiClient guardian = community.member(veto.by()).api();
            guardian.post(path + "/veto", Map.of("reason", veto.reason())).orFail();
        }
    }

    private static Map<String, Object> draft(
            ProposalScript script, DemoCommunity community, Duration period, Instant now) {
        Instant start = now.plus(script.untilStart());
        Map<String, Object> draft = new HashMap<>();
        draft.put("spaceId", community.id());
        draft.put("title", script.title());
        draft.put("body", String.join("\n", community.uploadPicturesAndGetBody(script)));
        draft.put("system", script.system());
        draft.put("choices", script.choices());
        draft.put("rules", script.rules());
        draft.put("labels", script.labels());
        draft.put("actions", script.actions());
        draft.put("endsAt", start.plus(period).toString());
        if (start.isAfter(now)) {
            draft.put("startsAt", start.toString());
        }
        return draft;
    }

    private void sign(Reply published) {
        int required = published.json().at("/signing/required").asInt();
        int signatures = script.signatures() == null ? required : script.signatures();
        community.membersExcept(script.author()).stream()
                .limit(signatures)
                .forEach(member -> member.api().post(path + "/sign", Map.of()).orFail());
    }

    /** Does not check the response: the demo can do without a ballot that comes too late. */
    private Reply cast(Ballot ballot) {
        Map<String, Object> body = new HashMap<>();
        body.put("choice", ballot.choice());
        if (ballot.reason() != null) {
            body.put("reason", ballot.reason());
        }
        return community.member(ballot.voter()).api().put(path + "/ballot", body);
    }

    private void comment(Comment comment, @Nullable String parentId) {
        Map<String, Object> body = new HashMap<>();
        body.put("body", comment.text());
        if (parentId != null) {
            body.put("parentId", parentId);
        }
        Reply added = community.member(comment.by()).api().post(path + "/comments", body).orFail();
        comment.answers().forEach(answer -> comment(answer, added.text("id")));
    }

    private String state() {
        return author().get(path).text("state");
    }

    private ApiClient author() {
        return community.member(script.author()).api();
    }
}
