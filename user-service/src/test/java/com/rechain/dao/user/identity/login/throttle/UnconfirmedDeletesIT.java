package com.rechain.dao.user.identity.login.throttle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle.Attempt;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Attempts that are deleted while Redis does not answer. */
@QuarkusTest
class UnconfirmedDeletesIT {
    private static final Duration WINDOW = Duration.ofMinutes(1);

    BackingServices backing;

    @Inject RedisAttemptCounter attempts;
    @Inject LoginThrottle throttle;

    @Test
    void deletionsThatFailWhileRedisIsAwayAreMadeAfterwards() {
        String succeeded = counted(3);
        String takenBack = counted(3);
        String responseLost = counted(3);

        backing.redis().pause();
        try {
            assertThat(attempts.add(4, List.of(limit(responseLost)), WINDOW)).isEmpty();
            attempts.delete(List.of(AttemptDelete.all(succeeded), AttemptDelete.one(takenBack, 3)));
            attempts.delete(List.of(AttemptDelete.one(responseLost, 4)));
        } finally {
            backing.redis().resume();
        }

        assertThat(next(succeeded)).isEqualTo(1);
        assertThat(next(takenBack)).isEqualTo(3);
        assertThat(next(responseLost))
                .as("counted by Redis, but its response was lost")
                .isEqualTo(4);
    }

    @Test
    void rightPasswordsAreNeverThrottled() {
        Client office = new Client(Person.anAddress(), "");
        for (int hour = 0; hour < 3; hour++) {
            next("pair:" + UUID.randomUUID());
            List<Attempt> right =
                    Stream.generate(() -> throttle.attempt(anAddress(), office)).limit(60).toList();
            assertThat(right).allSatisfy(attempt -> assertThat(attempt.delay()).isEmpty());

            backing.redis().pause();
            try {
                right.forEach(throttle::recordSuccess);
            } finally {
                backing.redis().resume();
            }
        }
    }

    @Test
    void attemptsThatRedisNeverSawNeedNoDeletion() {
        String succeeded = counted(3);
        Client flood = new Client(Person.anAddress(), "");

        backing.redis().pause();
        try {
            for (int i = 0; i < 1_000; i++) {
                throttle.rollBack(throttle.attempt(anAddress(), flood));
            }
            attempts.delete(List.of(AttemptDelete.all(succeeded)));
        } finally {
            backing.redis().resume();
        }

        assertThat(next(succeeded)).isEqualTo(1);
    }

    private static EmailAddress anAddress() {
        return EmailAddress.parse(UUID.randomUUID() + "@example.org").orElseThrow();
    }

    @Test
    void connectionsAreReturnedAfterManyTimeOuts() {
        int many = 40;
        backing.redis().pause();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < many; i++) {
                threads.execute(
                        () -> attempts.add(1, List.of(limit("pair:" + UUID.randomUUID())), WINDOW));
            }
        } finally {
            backing.redis().resume();
        }

        assertThat(next("pair:" + UUID.randomUUID())).isEqualTo(1);
    }

    private String counted(int times) {
        String key = "pair:" + UUID.randomUUID();
        for (int i = 1; i <= times; i++) {
            assertThat(add(i, key)).isEqualTo(i);
        }
        return key;
    }

    private long next(String key) {
        return add(ThreadLocalRandom.current().nextLong(), key);
    }

    /** The count that Redis returns for an attempt. */
    private long add(long attempt, String key) {
        return await().atMost(Duration.ofSeconds(20))
                .until(
                        () -> attempts.add(attempt, List.of(limit(key)), WINDOW),
                        Optional::isPresent)
                .orElseThrow()
                .getFirst()
                .attempts();
    }

    private static AttemptLimit limit(String key) {
        return new AttemptLimit(key, 10);
    }
}
