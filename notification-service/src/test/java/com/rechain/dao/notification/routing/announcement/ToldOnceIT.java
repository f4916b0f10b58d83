package com.rechain.dao.notification.routing.announcement;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.facts.recipient.RecipientPage;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.FakeVotingService;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each voter is told once, whatever happens to the announcement. A second instance takes part that
 * claims announcements and dies before or after it has told a page. The order of what happens comes
 * from the seed.
 */
@QuarkusTest
class ToldOnceIT {
    private static final int STEPS = 12;
    private static final int PAGE = 2;

    FakeUserService users;
    FakeVotingService voting;
    @Inject Announcements announcements;

    private final UUID id = UUID.randomUUID();
    private final UUID author = UUID.randomUUID();
    private List<UUID> voters;
    private FakeSpace space;
    private final Events events = new Events();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void everyVoterIsToldOnce(long seed) {
        Random random = new Random(seed);
        boolean canceled = random.nextBoolean();
        start(1 + random.nextInt(9));
        UUID started = events.proposals().started(id, space.id(), Events.now());

        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(5)) {
                // Kafka delivers the event again.
                case 0 -> events.proposals().started(started, id, space.id(), Events.now());
                case 1 -> events.proposals().started(id, space.id(), Events.now());
                case 2 ->
                        events.proposals()
                                .extended(id, space.id(), Events.inHours(40 + random.nextInt(9)));
                case 3 -> claimAndDie(false);
                default -> claimAndDie(true);
            }
        }
        if (!canceled) {
            voters.forEach(voter -> new Inbox(voter).awaitOne("VOTE_OPENED"));
        }
        end(canceled);
        end(canceled);

        for (UUID voter : voters) {
            Inbox inbox = new Inbox(voter);
            inbox.awaitOne("RESULT");
            // A vote that was canceled early may have been announced to some.
            assertThat(inbox.of("VOTE_OPENED")).hasSizeBetween(canceled ? 0 : 1, 1);
            assertThat(inbox.of("VOTE_ENDS_SOON")).isEmpty();
        }
    }

    private void start(int count) {
        voters =
                IntStream.range(0, count)
                        .mapToObj(_ -> UUID.randomUUID())
                        .sorted(Comparator.comparing(UUID::toString))
                        .toList();
        space = users.aSpace();
        voters.forEach(voter -> space.add(voter, "MEMBER", BigInteger.ONE));
        voting.missingVoters(id, voters);
        events.spaces().spaceCreated(space.id(), author, "Harbour");
        events.proposals()
                .published(id, space.id(), author, "Paint the boathouse", Events.inHours(30));
    }

    private void end(boolean canceled) {
        if (canceled) {
            events.proposals().canceled(id, space.id(), author, "It is painted.");
        } else {
            events.proposals().concluded(id, space.id(), "SUCCEEDED");
        }
    }

    /** Claims the next announcement and never continues it. Its lease must end first. */
    private void claimAndDie(boolean tellsAPage) {
        announcements.due(1).stream()
                .findFirst()
                .flatMap(announcements::lease)
                .filter(claimed -> tellsAPage && claimed.proposalId().equals(id))
                .ifPresent(claimed -> announcements.notifyPage(claimed, pageAfter(claimed)));
    }

    private RecipientPage pageAfter(Announcement claimed) {
        UUID after = claimed.lastNotifiedId();
        List<UUID> rest =
                voters.stream()
                        .filter(voter ->
                                after == null || voter.toString().compareTo(after.toString()) > 0)
                        .toList();
        List<UUID> page = rest.subList(0, Math.min(PAGE, rest.size()));
        return new RecipientPage(page, page.size() == rest.size() ? null : page.getLast());
    }
}
