package com.rechain.dao.perf.bench.suite.upload;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.bench.trial.BallotRequests;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.peer.ImageMagick;
import com.rechain.dao.perf.peer.MissingToolException;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.perf.workload.Photographs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/** Compares photo uploads with ImageMagick, and measures how much they slow down votes. */
public final class UploadsBenchmark implements Benchmark {
    private static final FigureTarget SHRUNKEN =
            FigureTarget.of("p99 of a picture from the web app", "ms").ratioAtMost(0.6);
    private static final FigureTarget ORIGINAL =
            FigureTarget.of("p99 of an original", "ms").atMost(2_000);
    private static final FigureTarget VOTES =
            FigureTarget.of("p99 of votes during uploads", "ms").ratioAtMost(1.2);
    private static final FigureTarget RATE = FigureTarget.of("uploads during votes", "/s");

    private static final int MEMBERS = 100;
    private static final int PROPOSALS = 100;
    private static final int PICTURES = 30;
    // Slow enough that uploads do not overlap if the goal is met.
    private static final double SHRUNKEN_RATE = 1;
    private static final double ORIGINAL_RATE = 0.5;
    // Twice as many as media-service decodes at the same time.
    private static final int UPLOADERS = 4;
    // Low enough that slow machines sustain it and have CPU left for pictures.
    private static final int VOTE_RATE = 250;
    private static final Duration LOAD_TIME = Duration.ofSeconds(20);
    private static final Duration WARM_UP = Duration.ofSeconds(10);
    // The first warm-up rates. They are low because a cold service is easily overloaded.
    private static final int[] COLD_RATES = {50, 150};

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "uploads",
                "Uploads of photographs of 12 megapixels through the gateway: the originals (JPEG,"
                        + " 5 MB, on their side), and what the web app makes of them before it"
                        + " sends them (JPEG, 2,048 px). When the response arrives, the picture is"
                        + " stored in three widths, each as WebP and JPEG.",
                "ImageMagick, which makes the same six files of the same pictures; for votes, the"
                        + " same votes without uploads",
                "Open loop, so slow that each picture has the machine to itself: 30 pictures at"
                        + " 1/s and 30 originals at 0.5/s, so p99 is the slowest one. Then 250"
                        + " changed ballots a second for 20 s, alone and while 4 people upload"
                        + " pictures from the web app without a pause: twice as many as"
                        + " media-service decodes at the same time.",
                SHRUNKEN,
                ORIGINAL,
                VOTES,
                RATE);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform = trial.start();
        LoadTestSpace space = trial.createSpace();
        List<SignedIn> members = space.registerMembers(MEMBERS);
        BallotRequests ballots = new BallotRequests(members, space.openProposals(PROPOSALS));
        PictureUploads shrunken = new PictureUploads(space.id(), members, Photographs::shrunken);
        PictureUploads originals = new PictureUploads(space.id(), members, Photographs::original);
        Optional<ImageMagick> peer = peer(trial, platform);
        for (int rate : COLD_RATES) {
            trial.load("warm-up", rate, WARM_UP, ballots::next);
        }
        trial.warmUp(VOTE_RATE, WARM_UP, ballots::next);
        // Warm up with uploads too, or the first round would measure JIT compilation.
        try (Uploaders uploaders = Uploaders.start(UPLOADERS, shrunken::send)) {
            trial.warmUp(VOTE_RATE, WARM_UP, ballots::next);
            uploaders.stop();
        }
        trial.warmUp(SHRUNKEN_RATE, WARM_UP, n -> (n % 5 == 0 ? originals : shrunken).next(n));
        trial.runRounds(_ -> {
            upload(trial, SHRUNKEN, SHRUNKEN_RATE, shrunken, peer);
            upload(trial, ORIGINAL, ORIGINAL_RATE, originals, peer);
            vote(trial, ballots, shrunken);
        });
    }

    private static Optional<ImageMagick> peer(BenchmarkRun trial, TemporaryPlatform platform)
            throws IOException {
        try {
            return Optional.of(ImageMagick.in(platform.folder("imagemagick")));
        } catch (MissingToolException e) {
            trial.figures().note("pictures have no peer: " + e.reason());
            return Optional.empty();
        }
    }

    private static void upload(
            BenchmarkRun trial,
            FigureTarget target,
            double rate,
            PictureUploads pictures,
            Optional<ImageMagick> peer)
            throws IOException {
        Duration time = Duration.ofMillis(Math.round(PICTURES / rate * 1e3));
        String name = target == ORIGINAL ? "originals" : "pictures from the web app";
        MeasuredLoad loaded = trial.load(name, rate, time, pictures::next);
        if (!trial.figures().checkValid(target, loaded)) {
            return;
        }
        double p99 = loaded.percentileMillis(99);
        if (peer.isEmpty()) {
            trial.figures().add(target, p99);
            return;
        }
        Histogram times = peer.get().measure(PICTURES, pictures::file);
        double theirs = times.getValueAtPercentile(99) / 1e3;
        System.out.printf(
                Locale.ROOT,
                "    %-28s p50 %.0f ms  p99 %.0f ms%n",
                "ImageMagick",
                times.getValueAtPercentile(50) / 1e3,
                theirs);
        trial.figures().add(target, p99, theirs);
    }

    private static void vote(BenchmarkRun trial, BallotRequests ballots, PictureUploads pictures)
            throws Exception {
        MeasuredLoad quiet = trial.load("votes alone", VOTE_RATE, LOAD_TIME, ballots::next);
        try (Uploaders uploaders = Uploaders.start(UPLOADERS, pictures::send)) {
            MeasuredLoad busy =
                    trial.load("votes during uploads", VOTE_RATE, LOAD_TIME, ballots::next);
            trial.figures().add(RATE, uploaders.stop());
            trial.figures().compare(VOTES, busy, quiet, load -> load.percentileMillis(99));
        }
    }
}
