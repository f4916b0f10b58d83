package com.rechain.dao.perf.bench.suite.notification;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureCollector;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.LongFunction;

/**
 * Measures how fast a hundred thousand members are notified of a vote, and how much that slows down
 * other requests.
 */
public final class NotificationsBenchmark implements Benchmark {
    private static final FigureTarget IN_APP =
            FigureTarget.of("all told in the app after", "s").atMost(30);
    private static final FigureTarget MAILS = FigureTarget.of("mails", "/s").atLeast(500);
    private static final FigureTarget DUPLICATES =
            FigureTarget.of("people who were told twice", "").atMost(0);
    private static final FigureTarget PROPOSALS =
            FigureTarget.of("p99 of lists of proposals meanwhile", "ms").ratioAtMost(5);
    private static final FigureTarget FEEDS =
            FigureTarget.of("p99 of lists of notifications meanwhile", "ms").ratioAtMost(5);

    private static final int READERS = 20;
    private static final int OTHER_PROPOSALS = 20;
    private static final double RATE = 200;
    private static final Duration LOAD_TIME = Duration.ofSeconds(20);
    private static final Duration MAX_DURATION = Duration.ofMinutes(15);
    private static final String LIST = "list";
    private static final String FEED = "feed";

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "notifications",
                "The start of a vote, of which a hundred thousand members are told in the app and"
                        + " by mail.",
                "the same lists before the vote",
                "The members are written into the database. The time counts from the start of the"
                        + " vote to the last notification. Mail goes over SMTP to a server in the"
                        + " benchmark, which counts it by recipient. Open loop of 200 lists a second"
                        + " with tokens, half of them of proposals.",
                IN_APP,
                MAILS,
                DUPLICATES,
                PROPOSALS,
                FEEDS);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        try (MailSink mails = MailSink.start()) {
            TemporaryPlatform platform = trial.start(settings -> settings.withMail(mails.port()));
            LoadTestSpace space = trial.createSpace();
            LongFunction<PlannedRequest> lists = lists(space.id(), space.registerMembers(READERS));
            space.openProposals(OTHER_PROPOSALS);
            SeededRecipients crowd = new SeededRecipients(platform.databases());
            crowd.insertAsMembersOf(space.id());
            trial.warmUp(RATE, LOAD_TIME, lists);
            trial.runRounds(_ -> {
                MeasuredLoad quiet = trial.load("lists alone", RATE, LOAD_TIME, lists);
                mails.reset();
                UUID vote = space.openProposals(1).getFirst();
                MeasuredLoad busy = trial.load("lists meanwhile", RATE, LOAD_TIME, lists);
                trial.figures()
                        .compare(
                                PROPOSALS,
                                busy,
                                quiet,
                                load -> load.result().kind(LIST).percentileMillis(99));
                trial.figures()
                        .compare(
                                FEEDS,
                                busy,
                                quiet,
                                load -> load.result().kind(FEED).percentileMillis(99));
                awaitAndRecordDelivery(trial.figures(), crowd, vote, mails);
            });
        }
    }

    private static void awaitAndRecordDelivery(
            FigureCollector figures, SeededRecipients crowd, UUID vote, MailSink mails) {
        // Also wait until all mails are marked as sent: until then, duplicates can arrive.
        boolean complete =
                Await.until(
                        MAX_DURATION,
                        () ->
                                mails.recipients(SeededRecipients.PREFIX) == SeededRecipients.SIZE
                                        && crowd.unsentMailCount() == 0);
        SeededRecipients.NotificationCounts told = crowd.notificationCounts(vote);
        if (!complete || told.people() < SeededRecipients.SIZE) {
            figures.markMissing(
                    "after %d minutes, %d people were told in the app and %d by mail"
                            .formatted(
                                    MAX_DURATION.toMinutes(),
                                    told.people(),
                                    mails.recipients(SeededRecipients.PREFIX)));
            return;
        }
        figures.add(IN_APP, told.seconds());
        figures.add(MAILS, mails.rate());
        figures.add(DUPLICATES, told.notifications() - told.people() + mails.duplicates());
    }

    private static LongFunction<PlannedRequest> lists(UUID spaceId, List<SignedIn> readers) {
        List<PlannedRequest> proposals =
                readers.stream()
                        .map(reader -> get("/api/v1/proposals?spaceId=" + spaceId, reader, LIST))
                        .toList();
        List<PlannedRequest> feeds =
                readers.stream().map(reader -> get("/api/v1/notifications", reader, FEED)).toList();
        return n -> (n % 2 == 0 ? proposals : feeds).get((int) (n / 2 % readers.size()));
    }

    private static PlannedRequest get(String path, SignedIn reader, String kind) {
        return PlannedRequest.get(path, reader.accessToken()).ofKind(kind);
    }
}
