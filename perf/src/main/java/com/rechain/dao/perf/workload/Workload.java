package com.rechain.dao.perf.workload;

import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.platform.LoadTestSpace;
import java.util.List;
import java.util.UUID;

/**
 * Builds the requests of a workload that uses every part of the platform: cached reads, replica
 * reads, votes and comments. It runs on a space where every member has voted on every open
 * proposal. {@code tokens} are the members' access tokens.
 */
public record Workload(List<String> tokens, UUID space, List<UUID> proposals) {
    private static final int TURNS = 20;
    private static final double GOLDEN_RATIO = 0.618_033_988_749_895;

    public Workload {
        tokens = List.copyOf(tokens);
        proposals = List.copyOf(proposals);
    }

    /**
     * The n-th request of the mix. It is computed, not random: every run sends the same requests.
     */
    public PlannedRequest request(long n) {
        int turn = (int) (n % TURNS);
        UUID popular = proposals.get(zipf(n));
        if (turn < 6) {
            return proposal(n);
        }
        if (turn < 9) {
            return list(n);
        }
        if (turn < 13) {
            return myBallots(n);
        }
        if (turn < 15) {
            return read("/api/v1/proposals/%s/ballots?limit=20".formatted(popular), n);
        }
        if (turn < 16) {
            return read("/api/v1/proposals/%s/tally".formatted(popular), n);
        }
        return turn < 19 ? vote(n) : comment(n);
    }

    /** Reads one proposal, from the caches. */
    public PlannedRequest proposal(long n) {
        return read("/api/v1/proposals/" + proposals.get(zipf(n)), n);
    }

    /** Reads the list of the space, from the caches. */
    public PlannedRequest list(long n) {
        return read("/api/v1/proposals?spaceId=%s&limit=20".formatted(space), n);
    }

    /** Reads a member's own ballots, from the replica. */
    public PlannedRequest myBallots(long n) {
        return read("/api/v1/users/me/ballots?limit=20", n);
    }

    public PlannedRequest vote(long n) {
        return PlannedRequest.put(
                "/api/v1/proposals/" + proposals.get(zipf(n)) + "/ballot",
                token(n),
                "{\"choice\":" + (1 + n / TURNS % 3) + "}");
    }

    /** The n-th request of the setup, in which each member votes once on each proposal. */
    PlannedRequest firstBallot(long n) {
        return PlannedRequest.put(
                "/api/v1/proposals/%s/ballot"
                        .formatted(proposals.get((int) (n / tokens.size() % proposals.size()))),
                tokens.get((int) (n % tokens.size())),
                "{\"choice\":1}");
    }

    public PlannedRequest comment(long n) {
        return PlannedRequest.post(
                "/api/v1/proposals/" + proposals.get(zipf(n)) + "/comments",
                token(n),
                "{\"body\":\"Said while under load.\"}");
    }

    public PlannedRequest login(long n) {
        String handle = WorkloadSetup.handle((int) (n % tokens.size()));
        return PlannedRequest.post("/api/v1/auth/login", LoadTestSpace.credentials(handle));
    }

    private PlannedRequest read(String path, long n) {
        return PlannedRequest.get(path, token(n));
    }

    private String token(long n) {
        return tokens.get((int) (n * 7 % tokens.size()));
    }

    /** Few proposals are popular: with u uniform in (0, 1), count^u - 1 follows Zipf's law. */
    private int zipf(long n) {
        double uniform = (n * GOLDEN_RATIO) % 1;
        return Math.min(proposals.size() - 1, (int) (Math.pow(proposals.size(), uniform) - 1));
    }
}
