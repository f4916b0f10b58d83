package com.rechain.dao.perf.bench.suite.read;

import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.MaxRateSearch;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.peer.MissingToolException;
import com.rechain.dao.perf.peer.Nginx;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A request for a list of proposals, after the platform was warmed up with it.
 *
 * @param body the response body
 */
record WarmedUpListRequest(BenchmarkRun trial, PlannedRequest request, String body) {
    static final int PROPOSALS = 40;
    static final Duration LOAD_TIME = Duration.ofSeconds(6);
    private static final double MAX_MILLIS = 100;

    static WarmedUpListRequest prepare(BenchmarkRun trial) {
        LoadTestSpace space = trial.createSpace();
        space.openProposals(PROPOSALS);
        String path = space.proposalsPath() + "&limit=20";
        PlannedRequest list = PlannedRequest.get(path);
        trial.load("warm-up", 1_500, LOAD_TIME, _ -> list);
        trial.warmUp(3_000, LOAD_TIME, _ -> list);
        return new WarmedUpListRequest(
                trial, list, trial.platform().anonymous().get(path).orFail().body());
    }

    /** Starts an nginx that serves the same bytes as a file. */
    Nginx startNginx() throws IOException, InterruptedException, MissingToolException {
        return Nginx.startProxy(
                trial.platform().folder("nginx"),
                body.getBytes(StandardCharsets.UTF_8),
                trial.platform().service(ServiceName.PROPOSAL_SERVICE));
    }

    MaxRateSearch search(double first) {
        return new MaxRateSearch(
                trial, "list", trial.platform().gateway(), first, MAX_MILLIS, _ -> request);
    }

    MaxRateSearch search(Nginx nginx, double first) {
        PlannedRequest file = PlannedRequest.get("/file");
        return new MaxRateSearch(
                trial, "nginx, a file", nginx.address(), first, MAX_MILLIS, _ -> file);
    }
}
