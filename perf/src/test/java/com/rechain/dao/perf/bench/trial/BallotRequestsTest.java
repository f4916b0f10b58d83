package com.rechain.dao.perf.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.load.PlannedRequest;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BallotRequestsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void everyBallotChangesTheOneBeforeIt(int proposals) {
        BallotRequests ballots =
                new BallotRequests(
                        List.of(new SignedIn(UUID.randomUUID(), "ada", "token", null)),
                        Stream.generate(UUID::randomUUID).limit(proposals).toList());

        List<PlannedRequest> sent = LongStream.range(0, 12).mapToObj(ballots::next).toList();

        for (int n = proposals; n < sent.size(); n++) {
            assertThat(sent.get(n))
                    .usingRecursiveComparison()
                    .isNotEqualTo(sent.get(n - proposals));
        }
    }
}
