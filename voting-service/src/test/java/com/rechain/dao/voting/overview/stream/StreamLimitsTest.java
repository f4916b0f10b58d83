package com.rechain.dao.voting.overview.stream;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.test.fake.TestSettings;
import com.rechain.dao.voting.overview.stream.StreamLimits.Admission;
import com.rechain.dao.voting.overview.stream.StreamLimits.StreamOwner;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StreamLimitsTest {
    private static final StreamConfig CONFIG =
            TestSettings.of(
                    StreamConfig.class,
                    Map.of(
                            "dao.streams.max",
                            "4",
                            "dao.streams.max-per-account",
                            "2",
                            "dao.streams.max-per-address",
                            "3"));
    private static final String ADDRESS = "192.0.2.1";

    private final StreamLimits limits = new StreamLimits(CONFIG);
    private final StreamOwner ada = account();

    @Test
    void anAccountHasItsOwnLimitWhateverItsAddress() {
        assertThat(limits.open(ada)).isEqualTo(Admission.ADMITTED);
        assertThat(limits.open(ada)).isEqualTo(Admission.ADMITTED);

        assertThat(limits.open(ada)).isEqualTo(Admission.CALLER_FULL);
        assertThat(limits.open(account())).isEqualTo(Admission.ADMITTED);
    }

    @Test
    void callersWithoutATokenShareTheLimitOfTheirAddress() {
        for (int i = 0; i < 3; i++) {
            assertThat(limits.open(StreamOwner.of(Optional.empty(), ADDRESS)))
                    .isEqualTo(Admission.ADMITTED);
        }

        assertThat(limits.open(StreamOwner.of(Optional.empty(), ADDRESS)))
                .isEqualTo(Admission.CALLER_FULL);
        assertThat(limits.open(StreamOwner.of(Optional.empty(), "192.0.2.2")))
                .isEqualTo(Admission.ADMITTED);
    }

    @Test
    void theInstanceHasALimitForAll() {
        for (int i = 0; i < 4; i++) {
            assertThat(limits.open(account())).isEqualTo(Admission.ADMITTED);
        }

        assertThat(limits.open(account())).isEqualTo(Admission.INSTANCE_FULL);
    }

    @Test
    void aClosedStreamMakesRoomAndARefusedOneTakesNone() {
        limits.open(ada);
        limits.open(ada);
        limits.open(ada);

        limits.close(ada);

        assertThat(limits.open(ada)).isEqualTo(Admission.ADMITTED);
        assertThat(limits.open(account())).isEqualTo(Admission.ADMITTED);
        assertThat(limits.open(account())).isEqualTo(Admission.ADMITTED);
        assertThat(limits.open(account())).isEqualTo(Admission.INSTANCE_FULL);
    }

    @Test
    void anIpv6NetworkCountsAsOneAddress() {
        StreamOwner one = StreamOwner.of(Optional.empty(), "2001:db8:1:2::1");

        assertThat(StreamOwner.of(Optional.empty(), "2001:db8:1:2:ffff::9")).isEqualTo(one);
        assertThat(StreamOwner.of(Optional.empty(), "2001:db8:1:3::1")).isNotEqualTo(one);
        assertThat(StreamOwner.of(Optional.empty(), "no address"))
                .isEqualTo(StreamOwner.of(Optional.empty(), ""));
    }

    private static StreamOwner account() {
        Caller caller = new Caller(UUID.randomUUID(), "ada", UUID.randomUUID(), Instant.MAX);
        return StreamOwner.of(Optional.of(caller), ADDRESS);
    }
}
