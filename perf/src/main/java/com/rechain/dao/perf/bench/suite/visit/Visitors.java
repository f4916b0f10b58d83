package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.perf.bench.trial.SeededSessions;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeedSize;
import com.rechain.dao.perf.seed.layout.SeededProposal;
import com.rechain.dao.perf.seed.layout.SeededProposal.Stage;
import com.rechain.dao.perf.seed.rows.UserRows;
import com.rechain.dao.services.Schema;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The simulated people and their spaces. Each person is a member of one large space and of one of
 * five smaller spaces with 100 proposals. Four of the smaller spaces are private.
 *
 * @param everyone the large space
 */
record Visitors(List<BrowsingMember> people, VisitedSpace everyone) {
    static final int PEOPLE = 5_000;

    private static final int SPACES = 5;
    private static final int BALLOTS = 100_000;
    private static final int CARDS = 20;
    private static final int DECIDED_CARDS = 5;

    /**
     * A space.
     *
     * @param open its running votes, all with one choice
     * @param listed the votes on the first page of its list
     */
    record VisitedSpace(
            UUID id,
            String slug,
            boolean isPrivate,
            List<UUID> members,
            List<UUID> open,
            List<UUID> closed,
            List<UUID> listed) {
        /** The votes on the start page of a member. */
        List<UUID> onStartPage() {
            return Stream.concat(open.stream(), closed.stream().limit(DECIDED_CARDS)).toList();
        }
    }

    /** Fills an empty platform. */
    static Visitors seed(PlatformDatabases stores) throws SQLException, InterruptedException {
        SeedSize size =
                new SeedSize(
                        PEOPLE,
                        1 + SPACES * SeedLayout.PER_SPACE,
                        BALLOTS,
                        0,
                        1,
                        Instant.now().truncatedTo(ChronoUnit.DAYS),
                        PEOPLE / SPACES);
        SeedLayout layout = SeededSessions.seed(stores, size);
        List<VisitedSpace> groups =
                IntStream.rangeClosed(0, SPACES).mapToObj(space -> group(layout, space)).toList();
        for (VisitedSpace group : groups.stream().filter(VisitedSpace::isPrivate).toList()) {
            String makePrivate = " SET visibility = 'PRIVATE' WHERE %s = ?";
            stores.sql(Schema.USERS)
                    .update("UPDATE space" + makePrivate.formatted("id"), group.id());
            stores.sql(Schema.PROPOSALS)
                    .update("UPDATE space_reference" + makePrivate.formatted("id"), group.id());
            stores.sql(Schema.VOTING)
                    .update(
                            "UPDATE space_visibility" + makePrivate.formatted("space_id"),
                            group.id());
        }
        List<BrowsingMember> people = new ArrayList<>();
        // Consecutive people belong to different spaces.
        for (int n = 0; n < PEOPLE; n++) {
            VisitedSpace group = groups.get(1 + n % SPACES);
            UUID id = group.members().get(n / SPACES);
            people.add(new BrowsingMember(id, group, SeededSessions.cookie(id)));
        }
        return new Visitors(people, groups.getFirst());
    }

    /** Returns the first {@code count} people, signing in any that have no access token yet. */
    List<BrowsingMember> signedIn(ApiClient anonymous, int count) {
        List<BrowsingMember> crowd = people.subList(0, count);
        ApiClient retrying = anonymous.withAttempts(5);
        Parallel.map(crowd, person -> person.token().isEmpty() ? person.signIn(retrying) : person);
        return crowd;
    }

    /** Opens a vote in the large space and waits until the last person is notified. */
    UUID openVoteAndAwaitNotice(ApiClient anonymous) {
        ApiClient owner = anonymous.as(signedIn(anonymous, 1).getFirst().token()).withAttempts(5);
        UUID id = LoadTestSpace.publish(owner, BrowserRequests.draft(everyone.id()));
        ApiClient last = anonymous.as(people.getLast().signIn(anonymous.withAttempts(5)).token());
        if (!Await.until(
                Duration.ofMinutes(2),
                () -> last.get("/api/v1/notifications").body().contains(id.toString()))) {
            throw new IllegalStateException("nobody was told of proposal " + id);
        }
        return id;
    }

    private static VisitedSpace group(SeedLayout layout, int space) {
        List<SeededProposal> all =
                IntStream.range(0, layout.size().proposals())
                        .mapToObj(layout::proposal)
                        .filter(proposal ->
                                proposal.space() == space && proposal.stage() != Stage.DRAFT)
                        .sorted(Comparator.comparing(SeededProposal::publishedAt).reversed())
                        .toList();
        Function<Stage, List<UUID>> idsInStage =
                stage ->
                        all.stream()
                                .filter(one -> one.stage() == stage)
                                .map(SeededProposal::id)
                                .toList();
        return new VisitedSpace(
                layout.ids().space(space),
                UserRows.slug(space),
                space > 1,
                IntStream.range(0, layout.members(space))
                        .mapToObj(n -> layout.accountId(space, n))
                        .toList(),
                idsInStage.apply(Stage.OPEN),
                idsInStage.apply(Stage.CLOSED),
                all.stream().limit(CARDS).map(SeededProposal::id).toList());
    }
}
