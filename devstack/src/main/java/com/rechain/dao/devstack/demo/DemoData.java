package com.rechain.dao.devstack.demo;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.launch.Parallel;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Creates the demo data on a running platform. Keeps what already exists. */
public final class DemoData {
    private final DemoScript script;
    private final DemoPeople people;
    private final Clock clock;

    public DemoData(DemoScript script, URI gateway, Clock clock) {
        this.script = script;
        // Retries, because services that have just started may refuse some requests. The client
        // then sends an idempotency key with each write.
        this.people = new DemoPeople(script, ApiClient.of(gateway).withAttempts(5), clock);
        this.clock = clock;
    }

    /** Registers the demo accounts that {@code ./dao up} offers for signing in. */
    public void registerSignInAccounts() {
        people.registerAndSignIn(script.signIn().handles());
    }

    /**
     * Confirms the mail addresses of the accounts offered for signing in. The other accounts get no
     * mail, so that the mail catcher's list stays short.
     */
    public void confirmSignInAccounts(URI mailCatcher) {
        script.signIn()
                .handles()
                .forEach(new DemoMailConfirmer(people, ApiClient.of(mailCatcher))::confirm);
    }

    /** Features the public ones among these spaces on the start page, as the operator. */
    public void feature(List<String> slugs) {
        ApiClient operator = people.get(script.signIn().operator()).api();
        for (String slug : slugs) {
            Reply space = operator.get("/api/v1/spaces/" + slug);
            if (space.json().path("visibility").asText().equals("PUBLIC")) {
                operator.put(
                                "/api/v1/operator/spaces/" + space.text("id") + "/listing",
                                Map.of(
                                        "placement",
                                        "FEATURED",
                                        "official",
                                        space.json().has("token")))
                        .orFail();
            }
        }
    }

    public List<String> slugs() {
        return script.spaces().stream().map(SpaceScript::slug).toList();
    }

    /** Creates everything, and returns when the short votes have a result. */
    public void create() {
        begin().run();
    }

    /**
     * Creates the first space with its running votes, which users see first. Pictures come later,
     * because media-service may still be starting.
     *
     * @return a task that creates everything else and ends when the short votes have a result
     */
    public Runnable begin() {
        Instant begun = clock.instant();
        DemoCommunity first = DemoCommunity.create(script.spaces().getFirst(), people);
        openVotes(first, proposal -> !proposal.hasPictures());
        // Short votes are extended by the time taken so far, which exceeds the time to cast one
        // vote's ballots. So they get all ballots even on a slow machine.
        Duration extraTime = Duration.between(begun, clock.instant());
        return () -> complete(first, extraTime);
    }

    private void complete(DemoCommunity first, Duration extraTime) {
        List<DemoVote> ending = new ArrayList<>(holdShortVotes(first, extraTime));
        first.setLogoAndCover();
        openVotes(first, ProposalScript::hasPictures);
        Map<SpaceScript, DemoCommunity> founded = new LinkedHashMap<>();
        founded.put(script.spaces().getFirst(), first);
        for (SpaceScript space : script.spaces().subList(1, script.spaces().size())) {
            DemoCommunity community = DemoCommunity.create(space, people);
            community.setLogoAndCover();
            openVotes(community, _ -> true);
            ending.addAll(holdShortVotes(community, extraTime));
            founded.put(space, community);
        }
        ending.forEach(DemoVote::finish);
        // Meetings come last: each waits for a result, which would delay the other spaces.
        founded.forEach(this::holdMeeting);
    }

    private void holdMeeting(SpaceScript space, DemoCommunity community) {
        if (space.meeting() != null) {
            DemoMeeting.hold(
                    space.meeting(), community, script.signIn().handles(), clock.instant());
        }
    }

    /** Publishes the proposals whose votes last for days, and then adds their ballots. */
    private void openVotes(DemoCommunity community, Predicate<ProposalScript> selected) {
        List<ProposalScript> open =
                community.missingProposals().stream()
                        .filter(proposal -> !proposal.endsSoon())
                        .filter(selected)
                        .toList();
        Parallel.map(open, proposal -> DemoVote.publish(proposal, community, Duration.ZERO, clock))
                .forEach(DemoVote::castBallotsAndComment);
    }

    /** Holds one short vote after the other, so that each gets its ballots in time. */
    private List<DemoVote> holdShortVotes(DemoCommunity community, Duration extraTime) {
        List<DemoVote> votes = new ArrayList<>();
        for (ProposalScript proposal : community.missingProposals()) {
            if (proposal.endsSoon()) {
                DemoVote vote = DemoVote.publish(proposal, community, extraTime, clock);
                vote.castBallotsAndComment();
                votes.add(vote);
            }
        }
        return votes;
    }
}
