package com.rechain.dao.perf.bench.suite.session;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.load.Response;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/** Measures how fast sessions exchange their refresh token for the next one. */
public final class RefreshBenchmark implements Benchmark {
    private static final FigureTarget P50 = FigureTarget.of("p50 at 100/s", "ms");
    private static final FigureTarget P99 = FigureTarget.of("p99 at 100/s", "ms");

    private static final int SESSIONS = 400;
    private static final double RATE = 100;
    private static final Duration LOAD_TIME = Duration.ofSeconds(10);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "refresh",
                "Exchanges of a refresh token for the next one; each is a transaction on the"
                        + " primary.",
                "",
                "Open loop, 100/s, four hundred sessions in turn.",
                P50,
                P99);
    }

    /**
     * Sessions that wait for their next refresh. Each has at most one request in flight, because a
     * refresh token that is used twice counts as stolen.
     */
    private static final class Sessions {
        private final Deque<String> cookies = new ArrayDeque<>();

        PlannedRequest next() {
            String cookie = cookies.pollFirst();
            if (cookie == null) {
                throw new IllegalStateException("every session has an open request");
            }
            Map<String, String> headers =
                    Map.of("Cookie", cookie, "X-Requested-With", "bench", "Content-Length", "0");
            return new PlannedRequest("POST", "/api/v1/auth/refresh", headers, null)
                    .andThen(response -> keep(cookie, response));
        }

        /** Queues the session again. After a 503 the old refresh token is still valid. */
        void keep(String cookie, Response response) {
            if (response.status() == 200) {
                keep(response.header("Set-Cookie"));
            } else if (response.status() == 503) {
                cookies.addLast(cookie);
            }
        }

        void keep(String setCookie) {
            cookies.addLast(setCookie.split(";", 2)[0]);
        }
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform = trial.start();
        LoadTestSpace space = trial.createSpace();
        Sessions sessions = new Sessions();
        for (SignedIn member : space.registerMembers(SESSIONS)) {
            sessions.keep(setCookie(platform, member));
        }
        trial.warmUp(RATE, LOAD_TIME, _ -> sessions.next());
        trial.runRounds(_ -> {
            MeasuredLoad loaded = trial.load("refresh", RATE, LOAD_TIME, _ -> sessions.next());
            trial.figures().addLatency(P50, P99, loaded, null);
        });
    }

    private static String setCookie(TemporaryPlatform platform, SignedIn member) {
        return platform.anonymous()
                .post("/api/v1/auth/login", LoadTestSpace.credentials(member.handle()))
                .orFail()
                .header("Set-Cookie");
    }
}
