package com.rechain.dao.perf.bench.suite.meeting;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.SeededSessions;
import com.rechain.dao.perf.bench.trial.SeededSessions.SignedInSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Measures how long an opened vote, and later its result, take to reach 500 phones. */
public final class MeetingBenchmark implements Benchmark {
    private static final FigureTarget OPENED =
            FigureTarget.of("from Open to the last phone", "ms").atMost(1_000);
    private static final FigureTarget DECIDED =
            FigureTarget.of("from the end to the outcome on the last phone", "ms").atMost(2_000);
    private static final FigureTarget READ =
            FigureTarget.of("from the end to the figures on the projector", "ms").atMost(2_000);
    private static final FigureTarget FIRST_OPENED =
            FigureTarget.of("the first vote after a start: from Open to the last phone", "ms");
    private static final FigureTarget FIRST_READ =
            FigureTarget.of("the first vote after a start: from the end to the figures", "ms");
    private static final FigureTarget MISSED =
            FigureTarget.of("ballots that were not counted", "").atMost(0);

    private static final int PHONES = 500;

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "meeting",
                "500 phones behind one address follow a meeting of a private space, and vote on each motion.",
                "",
                "A round is one motion: the chair opens it, all vote, the chair closes it, and each phone reads the result. The first motion is shown apart, and there is no other warm-up. The rate limits are the shipped ones. The phones are HTTP clients on the same machine, so no time includes drawing.",
                OPENED,
                DECIDED,
                READ,
                MISSED,
                FIRST_OPENED,
                FIRST_READ);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform =
                trial.startWith(ServiceName.GATEWAY, "DAO_GATEWAY_RATE_LIMITS_FACTOR", "1");
        SignedInSpace space = SeededSessions.seedSpace(platform.databases(), PHONES);
        List<String> tokens = space.accessTokens();
        ApiClient owner = platform.anonymous().withAttempts(5).as(tokens.getFirst());
        UUID spaceId = space.id();
        owner.update("PATCH", "/api/v1/spaces/" + spaceId, _ -> Map.of("visibility", "PRIVATE"))
                .orFail();
        BenchMeeting meeting =
                BenchMeeting.createAndGiveNotice(owner, spaceId, 1 + trial.roundCount());
        try (MeetingPhones phones = new MeetingPhones(platform.gateway(), meeting.path(), tokens)) {
            BenchMeeting.MotionTimes first = meeting.vote(0, phones);
            System.out.println("  first vote: " + first);
            trial.figures().add(FIRST_OPENED, first.opened());
            trial.figures().add(FIRST_READ, first.read());
            trial.runRounds(number -> {
                BenchMeeting.MotionTimes motion = meeting.vote(number, phones);
                System.out.println("    " + motion);
                trial.figures().add(OPENED, motion.opened());
                trial.figures().add(DECIDED, motion.decided());
                trial.figures().add(READ, motion.read());
                trial.figures().add(MISSED, PHONES - motion.ballots());
            });
        }
    }
}
