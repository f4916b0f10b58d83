package com.rechain.dao.perf.bench.trial;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.platform.LoadTestSpace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.LongFunction;

/** A typical mix of requests: reads, votes, sign-ins and new proposals. */
public final class MixedRequests {
    private static final int MEMBERS = 200;
    private static final int PROPOSALS = 200;

    private final List<SignedIn> members;
    private final PlannedRequest list;
    private final BallotRequests votes;
    private final String draft;
    private long created;
    private long signedIn;

    private MixedRequests(LoadTestSpace space, List<SignedIn> members, List<UUID> proposals) {
        this.members = members;
        list = PlannedRequest.get(space.proposalsPath()).ofKind("list");
        votes = new BallotRequests(members, proposals);
        draft =
                """
                {"spaceId":"%s","title":"A draft of the mix","body":"Its body is short, but long enough to be taken for a proposal.","system":"basic",\
                "choices":["For","Against","Abstain"],"endsAt":"%s"}\
                """
                        .formatted(space.id(), Instant.now().plus(Duration.ofHours(6)));
    }

    public static MixedRequests of(LoadTestSpace space) {
        List<SignedIn> members = space.registerMembers(MEMBERS);
        return new MixedRequests(space, members, space.openProposals(PROPOSALS));
    }

    /** The mix: 90 lists, 8 votes, a sign-in and a new draft in a hundred requests. */
    public LongFunction<PlannedRequest> mix() {
        return mix(100);
    }

    /** The mix with only one sign-in per {@code every} requests; lists replace the rest. */
    public LongFunction<PlannedRequest> mix(int every) {
        return n -> {
            int position = (int) (n % 100);
            if (position == 99) {
                return draft();
            }
            if (n % every == 50) {
                return login();
            }
            return position % 12 == 5 ? votes.next(n).ofKind("vote") : list;
        };
    }

    /**
     * Requests for the warm-up, with more of the rare kinds, so that their code is compiled within
     * minutes. A hundred requests are 58 lists, 30 votes, 2 sign-ins and 10 new drafts.
     */
    public LongFunction<PlannedRequest> mostlyWrites() {
        return n -> {
            int position = (int) (n % 50);
            if (position == 25) {
                return login();
            }
            return switch (position % 10) {
                case 0 -> draft();
                case 2, 4, 8 -> votes.next(n).ofKind("vote");
                default -> list;
            };
        };
    }

    private PlannedRequest draft() {
        SignedIn author = members.get((int) (created++ % members.size()));
        return PlannedRequest.post("/api/v1/proposals", author.accessToken(), draft)
                .ofKind("create");
    }

    private PlannedRequest login() {
        SignedIn member = members.get((int) (signedIn++ % members.size()));
        return login(member);
    }

    public static PlannedRequest login(SignedIn member) {
        return PlannedRequest.post("/api/v1/auth/login", LoadTestSpace.credentials(member.handle()))
                .ofKind("login");
    }
}
