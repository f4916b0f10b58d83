package com.rechain.dao.gateway.proxy.upstream;

import static com.rechain.dao.gateway.proxy.upstream.AttemptResult.ABANDONED;
import static com.rechain.dao.gateway.proxy.upstream.AttemptResult.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.proxy.upstream.InstanceChoice.Chosen;
import com.rechain.dao.gateway.proxy.upstream.InstanceChoice.Full;
import com.rechain.dao.gateway.proxy.upstream.InstanceChoice.NoneLeft;
import com.rechain.dao.gateway.proxy.upstream.address.ServicesConfig;
import com.rechain.dao.gateway.request.route.Priority;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.gateway.request.route.Traffic;
import com.rechain.dao.gateway.support.Configs;
import com.rechain.dao.platform.telemetry.OutageLog;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class UpstreamsTest {
    private List<String> addresses = List.of("10.0.0.1", "10.0.0.2", "10.0.0.3");
    private boolean dnsIsDown;
    private long now;
    private final Upstreams upstreams =
            new Upstreams(
                    Configs.read(
                            ServicesConfig.class,
                            Map.of(
                                    "dao.gateway.voting-service", "dns:http://votes:8080",
                                    "dao.gateway.balance.voting-service", "ROUND_ROBIN")),
                    Configs.read(
                            ResilienceConfig.class,
                            Map.of(
                                    "dao.gateway.resilience.max-requests", "1",
                                    "dao.gateway.resilience.max-uploads", "2")),
                    this::look,
                    () -> now);
    private final Upstream votes = upstreams.of(Service.VOTING);

    @Test
    void aNameThatCannotBeResolvedIsAWarningOnlyIfThatLasts() {
        List<String> levels = new ArrayList<>();
        Logger log = Logger.getLogger(Upstreams.class.getName());
        log.setFilter(line -> levels.add(line.getLevel().getName()));
        try {
            for (boolean down : List.of(true, false, true, true)) {
                dnsIsDown = down;
                upstreams.resolve();
                now += OutageLog.START_TIME.toNanos();
            }
        } finally {
            log.setFilter(null);
        }

        assertThat(levels).containsExactly("INFO", "INFO", "INFO", "WARN");
    }

    @Test
    void aReadyInstanceIsUnusedAfterHalfAMinuteWithoutARequest() {
        addresses = List.of("10.0.0.1");
        upstreams.resolve();
        UpstreamInstance only = votes.instances().getFirst();
        now = Duration.ofSeconds(31).toNanos();
        assertThat(only.isUnused()).isFalse();

        only.setReadiness(Readiness.READY);
        assertThat(only.isUnused()).isTrue();

        chosen(Set.of());
        assertThat(only.isUnused()).isFalse();
    }

    @Test
    void theGatewayAsksNoInstanceThatIsStillStarting() {
        assertThat(votes.roundRobin(0)).isEmpty();
        upstreams.resolve();
        List<UpstreamInstance> all = votes.instances();
        assertThat(votes.roundRobin(1)).contains(all.get(1));

        all.getFirst().setReadiness(Readiness.READY);
        all.getLast().setReadiness(Readiness.READY);

        assertThat(List.of(0, 1, 2))
                .map(turn -> votes.roundRobin(turn).orElseThrow())
                .containsExactly(all.getFirst(), all.getLast(), all.getFirst());
    }

    @Test
    void aNameStandsForAllItsAddresses() {
        assertThat(upstreams.usesNames()).isTrue();
        assertThat(hosts()).isEmpty();

        upstreams.resolve();

        assertThat(hosts()).containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.3");
    }

    @Test
    void remainingInstancesKeepTheirState() {
        upstreams.resolve();
        UpstreamInstance second = votes.instances().get(1);
        second.setReadiness(Readiness.READY);

        addresses = List.of("10.0.0.2", "10.0.0.9");
        upstreams.resolve();

        assertThat(hosts()).containsExactly("10.0.0.2", "10.0.0.9");
        assertThat(votes.instances().getFirst()).isSameAs(second);
        assertThat(votes.instances().getLast().readiness()).isEqualTo(Readiness.UNKNOWN);
    }

    @Test
    void theLastKnownInstancesAreUsedIfTheNameCannotBeResolved() {
        upstreams.resolve();

        dnsIsDown = true;
        upstreams.resolve();

        assertThat(hosts()).hasSize(3);
    }

    @Test
    void readyInstancesArePreferred() {
        upstreams.resolve();
        votes.instances().get(1).setReadiness(Readiness.READY);

        assertThat(chosen(Set.of())).isEqualTo("10.0.0.2");
    }

    @Test
    void anInstanceIsNotTriedTwice() {
        upstreams.resolve();
        Set<UpstreamInstance> tried = new HashSet<>(votes.instances().subList(0, 2));

        assertThat(chosen(tried)).isEqualTo("10.0.0.3");
    }

    @Test
    void noInstanceIsLeftAfterAllWereTried() {
        upstreams.resolve();

        assertThat(votes.choose(votes.instances(), Traffic.PLAIN, Priority.VOTE))
                .isEqualTo(new NoneLeft());
    }

    @Test
    void fullInstancesAreReported() {
        upstreams.resolve();
        for (int i = 0; i < 3; i++) {
            chosen(Set.of());
        }

        assertThat(votes.choose(Set.of(), Traffic.PLAIN, Priority.VOTE)).isEqualTo(new Full());
        assertThat(votes.choose(Set.of(), Traffic.STREAM, Priority.VOTE))
                .as("opening a stream is a request too")
                .isEqualTo(new Full());
    }

    @Test
    void streamsAreSpreadByTheirOwnNumber() {
        addresses = List.of("10.0.0.1", "10.0.0.2");
        upstreams.resolve();
        for (int i = 0; i < 6; i++) {
            ((Chosen) votes.choose(Set.of(), Traffic.STREAM, Priority.LIST))
                    .instance()
                    .settle(Traffic.STREAM);
        }

        assertThat(votes.instances())
                .extracting(i -> i.inFlight(Traffic.STREAM))
                .containsExactly(3, 3);
        UpstreamInstance restarted = votes.instances().getFirst();
        for (int i = 0; i < 3; i++) {
            restarted.release(Traffic.STREAM);
        }

        for (int i = 0; i < 3; i++) {
            assertThat(votes.choose(Set.of(), Traffic.STREAM, Priority.LIST))
                    .isEqualTo(new Chosen(restarted));
            restarted.settle(Traffic.STREAM);
        }
    }

    @Test
    void uploadsLeaveRoomForOtherRequests() {
        addresses = List.of("10.0.0.1");
        upstreams.resolve();
        for (int i = 0; i < 2; i++) {
            assertThat(votes.choose(Set.of(), Traffic.UPLOAD, Priority.EXPORT))
                    .isInstanceOf(Chosen.class);
        }

        assertThat(votes.choose(Set.of(), Traffic.UPLOAD, Priority.EXPORT)).isEqualTo(new Full());
        assertThat(chosen(Set.of())).isEqualTo("10.0.0.1");
    }

    @Test
    void aFinishedRequestMakesRoomForTheNext() {
        addresses = List.of("10.0.0.1");
        upstreams.resolve();
        chosen(Set.of());
        UpstreamInstance only = votes.instances().getFirst();

        only.record(ABANDONED);
        only.release(Traffic.PLAIN);

        assertThat(chosen(Set.of())).isEqualTo("10.0.0.1");
    }

    @Test
    void anEjectedInstanceIsLeftOutForAWhile() {
        addresses = List.of("10.0.0.1", "10.0.0.2");
        upstreams.resolve();
        UpstreamInstance bad = votes.instances().getFirst();
        bad.record(UNREACHABLE);
        bad.record(UNREACHABLE);
        assertThat(bad.record(UNREACHABLE)).isTrue();

        assertThat(chosen(Set.of())).isEqualTo("10.0.0.2");
        assertThat(votes.choose(Set.of(), Traffic.PLAIN, Priority.VOTE))
                .as("the other instance is full")
                .isEqualTo(new Full());

        now = Duration.ofSeconds(1).toNanos();
        assertThat(chosen(Set.of())).isEqualTo("10.0.0.1");
        assertThat(bad.share()).isEqualTo(0.1);
    }

    @Test
    void anEjectedInstanceIsUsedIfThereIsNoOther() {
        addresses = List.of("10.0.0.1");
        upstreams.resolve();
        UpstreamInstance only = votes.instances().getFirst();
        for (int i = 0; i < 3; i++) {
            only.record(UNREACHABLE);
        }

        assertThat(chosen(Set.of())).isEqualTo("10.0.0.1");
    }

    @Test
    void anOpenCircuitBreakerStopsRequestsEvenToTheLastInstance() {
        addresses = List.of("10.0.0.1");
        upstreams.resolve();
        UpstreamInstance only = votes.instances().getFirst();
        for (int i = 0; i < 20; i++) {
            only.record(UNREACHABLE);
        }

        assertThat(votes.choose(Set.of(), Traffic.PLAIN, Priority.VOTE)).isEqualTo(new NoneLeft());
    }

    @Test
    void anInstanceThatBecomesReadyIsUsedAgain() {
        addresses = List.of("10.0.0.1");
        upstreams.resolve();
        UpstreamInstance only = votes.instances().getFirst();
        only.setReadiness(Readiness.SILENT);
        for (int i = 0; i < 3; i++) {
            only.record(UNREACHABLE);
        }

        only.setReadiness(Readiness.READY);

        assertThat(chosen(Set.of())).isEqualTo("10.0.0.1");
    }

    @Test
    void onlyInstancesThatJoinLaterStartSlowly() {
        upstreams.resolve();
        votes.instances().forEach(i -> i.setReadiness(Readiness.READY));
        assertThat(votes.instances()).allSatisfy(i -> assertThat(i.share()).isEqualTo(1));

        addresses = List.of("10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4");
        upstreams.resolve();
        UpstreamInstance joined = votes.instances().getLast();
        joined.setReadiness(Readiness.READY);

        assertThat(joined.address().host()).isEqualTo("10.0.0.4");
        assertThat(joined.share()).isEqualTo(0.1);
        now = Duration.ofSeconds(30).toNanos();
        assertThat(joined.share()).isEqualTo(1);
    }

    private List<String> look(String name) throws UnknownHostException {
        assertThat(name).isEqualTo("votes");
        if (dnsIsDown) {
            throw new UnknownHostException(name);
        }
        return addresses;
    }

    private List<String> hosts() {
        return votes.instances().stream().map(i -> i.address().host()).toList();
    }

    private String chosen(Set<UpstreamInstance> tried) {
        return votes.choose(tried, Traffic.PLAIN, Priority.VOTE)
                        instanceof Chosen(UpstreamInstance instance)
                ? instance.address().host()
                : "none";
    }
}
