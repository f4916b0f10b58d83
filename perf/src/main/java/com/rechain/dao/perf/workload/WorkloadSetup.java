package com.rechain.dao.perf.workload;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Creates a {@link Workload} through the public API. */
public final class WorkloadSetup {
    private static final String SLUG = "plants";
    private static final int MEMBERS = 40;
    private static final int PROPOSALS = 90;
    private static final double BALLOTS_PER_SECOND = 500;
    private static final String CACHE_LIFETIME = "PT1H";

    private WorkloadSetup() {}

    /** Starts a temporary platform with the settings that the workload needs. */
    public static TemporaryPlatform platform(Path root) {
        return TemporaryPlatform.start(
                root,
                "plant",
                // Otherwise all entries from the warm-up would expire at once, during a later run.
                usual ->
                        usual.withVariable(
                                ServiceName.PROPOSAL_SERVICE,
                                "DAO_PROPOSAL_CACHE_TTL",
                                CACHE_LIFETIME));
    }

    /** Creates the space, its members, their proposals, and a ballot of each member on each. */
    public static Workload create(URI gateway) {
        LoadTestSpace space = LoadTestSpace.create(ApiClient.of(gateway), SLUG, "Plants");
        List<String> tokens =
                space.registerMembers(MEMBERS).stream().map(SignedIn::accessToken).toList();
        Workload workload = new Workload(tokens, space.id(), space.openProposals(PROPOSALS));
        castAll(gateway, workload);
        return workload;
    }

    static String handle(int member) {
        return LoadTestSpace.handle(SLUG, member);
    }

    private static void castAll(URI gateway, Workload workload) {
        long all = (long) workload.tokens().size() * workload.proposals().size();
        Duration time = Duration.ofMillis(Math.round(all / BALLOTS_PER_SECOND * 1e3));
        OpenLoop.runOnce(gateway, BALLOTS_PER_SECOND, time, workload::firstBallot);
    }
}
