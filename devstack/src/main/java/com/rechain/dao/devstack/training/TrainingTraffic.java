package com.rechain.dao.devstack.training;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.demo.DemoData;
import com.rechain.dao.devstack.demo.DemoScript;
import com.rechain.dao.devstack.demo.SpaceScript;
import com.rechain.dao.devstack.demo.picture.Drawing;
import com.rechain.dao.devstack.launch.LaunchException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The traffic of a training run. Creates the demo's first space; then members send a mix of reads,
 * votes, comments, sign-ins, uploads and new proposals, each one request at a time.
 */
final class TrainingTraffic {
    private static final int MEMBERS = 8;

    /** The length of the request cycle. Each member completes at least one cycle. */
    private static final int CYCLE_LENGTH = 32;

    private static final Duration VOTING_PERIOD = Duration.ofHours(1);

    private final ApiClient anonymous;
    private final URI gateway;
    private final AtomicInteger answered = new AtomicInteger();

    TrainingTraffic(URI gateway) {
        this.gateway = gateway;
        this.anonymous = ApiClient.of(gateway).withAttempts(5);
    }

    /**
     * Runs for {@code length}. Throws an exception if there were almost no successful responses.
     */
    void run(Duration length) {
        DemoScript script = DemoScript.shipped().firstSpaceOnly();
        new DemoData(script, gateway, Clock.systemUTC()).create();
        SpaceScript first = script.spaces().getFirst();
        List<SignedIn> members =
                first.roster().stream()
                        .limit(MEMBERS)
                        .map(member -> DemoScript.email(member.handle()))
                        .map(email -> SignedIn.signIn(anonymous, email, script.password()))
                        .toList();
        String space = anonymous.get("/api/v1/spaces/" + first.slug()).orFail().text("id");
        Instant end = Instant.now().plus(length);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (SignedIn member : members) {
                threads.execute(
                        () -> new SimulatedMember(member, script, space).sendRequestsUntil(end));
            }
        }
        if (answered.get() < members.size()) {
            throw new LaunchException(
                    ("The services answered only %d requests in %d s, which is too few for a"
                                    + " training run.")
                            .formatted(answered.get(), length.toSeconds()));
        }
    }

    /** A member who sends requests about the known proposals. */
    private final class SimulatedMember {
        private final SignedIn member;
        private final String email;
        private final String password;
        private final String space;
        private String cookie = "";
        private final List<String> proposals = new ArrayList<>();

        SimulatedMember(SignedIn member, DemoScript script, String space) {
            this.member = member;
            this.email = DemoScript.email(member.handle());
            this.password = script.password();
            this.space = space;
        }

        void sendRequestsUntil(Instant end) {
            for (int n = 0; n < CYCLE_LENGTH || Instant.now().isBefore(end); n++) {
                try {
                    if (step(n).succeeded()) {
                        answered.incrementAndGet();
                    }
                } catch (UncheckedIOException _) {
                    // Services are slow during a training run; continue with the next request.
                }
            }
        }

        private Reply step(int n) {
            if (n % 100 == 0) {
                return publishProposal();
            }
            if (n % 50 == 0) {
                return upload(n);
            }
            if (n % 100 == 99) {
                return createSpace(n);
            }
            String proposal = proposals.get(n % proposals.size());
            ApiClient api = member.api().withAttempts(1);
            return switch (n % CYCLE_LENGTH) {
                case 1, 4, 8, 12, 16 -> api.put(proposal + "/ballot", Map.of("choice", 1 + n % 3));
                case 2 -> api.post(proposal + "/comments", Map.of("body", "Comment " + n));
                case 3 -> api.get(proposal + "/comments");
                case 5 -> api.get(proposal + "/tally");
                case 6 -> api.get(proposal + "/ballots");
                case 7 -> api.get("/api/v1/proposals?q=harbour&limit=20");
                case 9 -> api.get("/api/v1/spaces/" + space + "/members");
                case 10 ->
                        keepSession(
                                anonymous.post(
                                        "/api/v1/auth/login",
                                        Map.of("email", email, "password", password)));
                case 11 -> api.get("/api/v1/users/me");
                case 13, 17 -> anonymous.get(proposal);
                case 14 -> anonymous.get("/api/v1/proposals?state=ACTIVE&spaceId=" + space);
                case 20, 26 ->
                        keepSession(
                                anonymous
                                        .with("Cookie", cookie)
                                        .with("X-Requested-With", "training")
                                        .send("POST", "/api/v1/auth/refresh", null));
                case 21 -> api.get("/api/v1/pages/start?unread=true");
                case 22 -> api.get("/api/v1/pages/spaces/" + space);
                case 23 -> api.get(proposal.replace("/proposals/", "/pages/proposals/"));
                case 24 ->
                        api.get(
                                "/api/v1/vote-summaries?id="
                                        + proposal.substring(proposal.lastIndexOf('/') + 1));
                case 25 -> api.get(proposal + "/ballot/status");
                case 27 -> api.get("/api/v1/users?id=" + member.id());
                case 28 -> api.get("/api/v1/users/me/spaces");
                case 29 -> api.get("/api/v1/users/me/pending-votes");
                case 30 -> api.get(proposal);
                default -> anonymous.get("/api/v1/proposals?spaceId=" + space);
            };
        }

        private Reply keepSession(Reply reply) {
            if (reply.succeeded()) {
                cookie = reply.header("Set-Cookie").split(";", 2)[0];
            }
            return reply;
        }

        private Reply createSpace(int n) {
            return member.api()
                    .post(
                            "/api/v1/spaces",
                            Map.of(
                                    "slug",
                                    "training-%x-%d".formatted(member.id().hashCode(), n),
                                    "name",
                                    "Training",
                                    "visibility",
                                    "PUBLIC"));
        }

        /** Uploads a picture that no other request has uploaded, and reads it. */
        private Reply upload(int n) {
            Reply file =
                    member.api()
                            .with("Content-Type", "image/png")
                            .post(
                                    "/api/v1/uploads?name=swatch.png&spaceId=" + space,
                                    Drawing.swatch(member.id().hashCode() + n));
            return file.succeeded() ? anonymous.get(file.text("address")) : file;
        }

        /** Creates and publishes a proposal, and updates the list of known proposals. */
        private Reply publishProposal() {
            Reply draft =
                    member.api()
                            .post(
                                    "/api/v1/proposals",
                                    Map.of(
                                            "spaceId",
                                            space,
                                            "title",
                                            "A proposal of the training run",
                                            "body",
                                            "This proposal only exists to create load"
                                                    + " during a training run.",
                                            "system",
                                            "basic",
                                            "endsAt",
                                            Instant.now().plus(VOTING_PERIOD).toString()));
            if (draft.succeeded()) {
                member.api().post("/api/v1/proposals/" + draft.text("id") + "/publish", Map.of());
            }
            Reply list = anonymous.get("/api/v1/proposals?spaceId=" + space).orFail();
            proposals.clear();
            for (JsonNode item : list.json().path("items")) {
                proposals.add("/api/v1/proposals/" + item.path("id").asText());
            }
            return draft;
        }
    }
}
