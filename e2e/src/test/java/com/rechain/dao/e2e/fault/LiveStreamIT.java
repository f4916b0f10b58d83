package com.rechain.dao.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.InjectsFaults;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.services.ServiceName;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The live streams of votes, while the servers behind them restart. */
@InjectsFaults
class LiveStreamIT {
    private static final Duration RESTART = Duration.ofMinutes(5);

    @Test
    void aStreamGoesOnAtAnotherInstanceDuringARollingRestart() {
        List<ServiceInstance> instances = Suite.get().fleet().of(ServiceName.VOTING_SERVICE);
        Community community = Community.of(instances.size());
        Vote vote = community.openVote(Duration.ofHours(1));
        Iterator<SignedIn> voters = community.members().iterator();
        int ballots = 0;

        try (Follower follower = new Follower(vote)) {
            follower.awaitBallots(ballots);
            for (ServiceInstance instance : instances) {
                restart(instance);
                Platform.awaitRecovery();
                vote.cast(voters.next(), Vote.FOR).orFail();
                ballots++;
                follower.awaitBallots(ballots);
            }

            assertThat(follower.ends()).isPositive();
        }
    }

    private static void restart(ServiceInstance instance) {
        try {
            instance.server().stop();
        } finally {
            instance.server().start();
            instance.server().awaitReady(RESTART);
        }
    }
}
