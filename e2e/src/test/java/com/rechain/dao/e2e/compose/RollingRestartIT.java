package com.rechain.dao.e2e.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.load.MixedLoad;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.services.ServiceName;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** No request fails while the containers of all services are restarted in turn. */
@Isolated("has the platform to itself")
class RollingRestartIT {
    // A higher rate takes all of two slow cores, and each start then takes most of a minute.
    private static final int RATE = 40;
    private static final int MIN_REQUESTS = 10_000;
    private static final Pattern GOT_A_BALLOT =
            Pattern.compile("http_server_requests_seconds_count.*/ballot\"} [1-9]");

    @Test
    void noRequestFailsWhileEveryServiceIsRestartedInTurn() {
        Vote vote = Community.of(40).openVote(Duration.ofMinutes(30));

        LoadResult result = MixedLoad.during(vote, RATE, MIN_REQUESTS, this::restartAllInTurn);

        System.out.println(MixedLoad.line("rolling restart under docker compose", result));
        assertThat(result.failed()).as("%s", result.statuses()).isZero();
        assertThat(result.succeeded())
                .isGreaterThanOrEqualTo(MIN_REQUESTS)
                .isEqualTo(result.sent());
    }

    private void restartAllInTurn() {
        ComposeStack stack = ComposeStack.get();
        for (ServiceName service : ServiceName.values()) {
            for (String container : stack.containers(service.text())) {
                stack.restart(container);
                if (service == ServiceName.GATEWAY) {
                    // nginx skips a gateway for ten seconds after a failure, even if it is ready.
                    Waiting.until(() -> stack.metrics(container), GOT_A_BALLOT.asPredicate());
                }
            }
        }
    }
}
