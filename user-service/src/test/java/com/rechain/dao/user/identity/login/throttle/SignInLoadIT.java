package com.rechain.dao.user.identity.login.throttle;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.user.identity.credential.CredentialService;
import com.rechain.dao.user.identity.password.Argon2Parameters;
import com.rechain.dao.user.identity.password.HashPool;
import com.rechain.dao.user.identity.password.HashPoolFullException;
import com.rechain.dao.user.identity.password.PasswordConfig;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.support.Person;
import io.agroal.api.AgroalDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.awaitility.Awaitility;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.junit.jupiter.api.Test;

/** Signing in while passwords are guessed, too many passwords are hashed, or Redis is down. */
@QuarkusTest
class SignInLoadIT {
    private static final String WRONG = "not the difference engine";

    BackingServices backing;

    @Inject HashPool pool;
    @Inject PasswordConfig config;
    @Inject RedisAttemptCounter attempts;
    @Inject MeterRegistry metrics;
    @Inject CredentialService credentials;
    @Inject AgroalDataSource primary;

    @Test
    void onlyTheGuessingClientHasToWait() {
        Person ada = Person.create();
        String guesser = Person.anAddress();
        for (int i = 0; i < 10; i++) {
            Person.signIn(ada.email(), WRONG, guesser).then().statusCode(401);
        }

        Response throttled = Person.signIn(ada.email(), PASSWORD, guesser);

        throttled.then().statusCode(429).body("code", equalTo("too-many-requests"));
        assertThat(Integer.parseInt(throttled.header("Retry-After"))).isBetween(1, 900);
        Person.signIn(ada.email(), PASSWORD, ada.address()).then().statusCode(200);
        Person.signIn(Person.newHandle() + "@example.org", WRONG, guesser).then().statusCode(401);
    }

    @Test
    void guessingDoesNotLockTheOwnerOut() {
        Person ada = Person.create();
        String guesser = Person.anAddress();
        for (int i = 0; i < 10; i++) {
            Person.signIn(ada.email(), WRONG, guesser).then().statusCode(401);
        }

        for (int i = 0; i < 120; i++) {
            Person.signIn(ada.email(), WRONG, guesser).then().statusCode(429);
        }

        Person.signIn(ada.email(), PASSWORD, ada.address()).then().statusCode(200);
        Person.signIn(Person.newHandle() + "@example.org", WRONG, guesser).then().statusCode(401);
    }

    @Test
    void anAddressWithoutAnAccountIsThrottledToo() {
        String unknown = Person.newHandle() + "@example.org";
        String guesser = Person.anAddress();
        for (int i = 0; i < 10; i++) {
            Person.signIn(unknown, WRONG, guesser).then().statusCode(401);
        }

        Person.signIn(unknown.toUpperCase(Locale.ROOT), WRONG, guesser).then().statusCode(429);
    }

    @Test
    void theRightPasswordDeletesEarlierFailures() {
        Person ada = Person.create();
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 6; i++) {
                Person.signIn(ada.email(), WRONG, ada.address()).then().statusCode(401);
            }
            Person.signIn(ada.email(), PASSWORD, ada.address()).then().statusCode(200);
        }
    }

    @Test
    void guessingIsAlsoCountedWithoutRedis() {
        Person ada = Person.create();
        String guesser = Person.anAddress();
        backing.redis().kill();
        try {
            for (int i = 0; i < 10; i++) {
                Person.signIn(ada.email(), WRONG, guesser).then().statusCode(401);
            }
            Person.signIn(ada.email(), WRONG, guesser).then().statusCode(429);
            Person.signIn(ada.email(), PASSWORD, ada.address()).then().statusCode(200);
            ada.asks().get("/api/v1/users/me").then().statusCode(200);
        } finally {
            restartRedis();
        }
    }

    @Test
    void aFloodIsRefusedAtOnceAndDoesNotCountAsGuessing() {
        Person ada = Person.create();
        double before = logins("overloaded");
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
                Flood flood = new Flood()) {
            List<CompletableFuture<Void>> occupied = fill(callers, flood);

            for (int i = 0; i < 12; i++) {
                Person.signIn(ada.email(), PASSWORD, ada.address())
                        .then()
                        .statusCode(429)
                        .header("Retry-After", equalTo("1"))
                        .body("code", equalTo("too-many-requests"));
            }
            Person.register(Person.newHandle(), Person.newHandle() + "@example.org")
                    .then()
                    .statusCode(429);

            flood.close();
            occupied.forEach(CompletableFuture::join);
        }
        assertThat(logins("overloaded") - before).isEqualTo(12);
        Person.signIn(ada.email(), PASSWORD, ada.address()).then().statusCode(200);
    }

    @Test
    void waitingForTheHashHoldsNoConnection() {
        Person ada = Person.create();
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
                Flood flood = new Flood()) {
            List<CompletableFuture<Void>> occupied = occupy(callers, flood, 1);
            double before = queued();
            CompletableFuture<Response> signIn =
                    CompletableFuture.supplyAsync(
                            () -> Person.signIn(ada.email(), PASSWORD, ada.address()), callers);
            Awaitility.await().until(() -> queued() > before);

            // No other part of the service holds a connection for long.
            Awaitility.await().until(() -> canBorrow(poolSize()));
            assertThat(signIn).isNotDone();

            flood.close();
            signIn.join().then().statusCode(200);
            occupied.forEach(CompletableFuture::join);
        }
    }

    @Test
    void everySignInCostsOneHashWhetherThereIsAnAccountOrNot() {
        Person ada = Person.create();

        assertThat(hashesOf(() -> Person.signIn(ada.email(), WRONG, Person.anAddress())))
                .isEqualTo(1);
        assertThat(
                        hashesOf(() ->
                                Person.signIn(
                                        Person.newHandle() + "@example.org",
                                        WRONG,
                                        Person.anAddress())))
                .isEqualTo(1);
        assertThat(hashesOf(() -> Person.signIn(ada.email(), PASSWORD, Person.anAddress())))
                .isEqualTo(1);
    }

    @Test
    void anOutdatedHashIsRenewedAtTheNextSignIn() {
        Person ada = Person.create();
        PasswordHash present = credentials.password(ada.id()).orElseThrow();
        PasswordHash weak = weakHash();
        assertThat(credentials.replace(ada.id(), present, weak)).isTrue();

        Person.signIn(ada.email(), PASSWORD, ada.address()).then().statusCode(200);

        PasswordHash renewed = credentials.password(ada.id()).orElseThrow();
        assertThat(renewed.parameters()).isEqualTo(new Argon2Parameters(256, 2, 1));
        Person.signIn(ada.email(), PASSWORD, ada.address()).then().statusCode(200);
        assertThat(credentials.password(ada.id())).contains(renewed);
        assertThat(credentials.replace(UUID.randomUUID(), present, weak)).isFalse();
    }

    @Test
    void signInsAreCountedByOutcome() {
        Person ada = Person.create();
        double ok = logins("ok");
        double wrong = logins("wrong-credentials");

        Person.signIn(ada.email(), PASSWORD, ada.address());
        Person.signIn(ada.email(), WRONG, ada.address());

        assertThat(logins("ok") - ok).isEqualTo(1);
        assertThat(logins("wrong-credentials") - wrong).isEqualTo(1);
    }

    /** Fills the pool and its queue until {@code flood} is over. */
    private List<CompletableFuture<Void>> fill(ExecutorService callers, Flood flood) {
        List<CompletableFuture<Void>> occupied = occupy(callers, flood, config.queue());
        assertThatThrownBy(() -> pool.run(() -> "one more"))
                .isInstanceOf(HashPoolFullException.class);
        return occupied;
    }

    /** Keeps every thread of the pool busy, and puts {@code waiting} callers into its queue. */
    private List<CompletableFuture<Void>> occupy(
            ExecutorService callers, Flood flood, int waiting) {
        int threads =
                config.permits()
                        .orElse(Math.max(1, Runtime.getRuntime().availableProcessors() - 1));
        List<CompletableFuture<Void>> occupied = new ArrayList<>();
        while (occupied.size() < threads + waiting) {
            occupied.add(CompletableFuture.runAsync(() -> pool.run(flood::awaitEnd), callers));
            int busy = Math.min(threads, occupied.size());
            Awaitility.await().until(() -> running() == busy && queued() == occupied.size() - busy);
        }
        return occupied;
    }

    private int poolSize() {
        return primary.getConfiguration().connectionPoolConfiguration().maxSize();
    }

    /** Holds that many connections at once. The pool's own count can be off after an outage. */
    private boolean canBorrow(int connections) {
        try (Connection _ = primary.getConnection()) {
            return connections == 1 || canBorrow(connections - 1);
        } catch (SQLException _) {
            return false;
        }
    }

    private double queued() {
        return metrics.get("dao.passwords.hash.queued").gauge().value();
    }

    private double running() {
        return metrics.get("dao.passwords.hash.running").gauge().value();
    }

    private static PasswordHash weakHash() {
        Argon2Parameters weak = new Argon2Parameters(64, 1, 1);
        byte[] salt = new byte[16];
        var generator = new Argon2BytesGenerator();
        generator.init(
                new org.bouncycastle.crypto.params.Argon2Parameters.Builder(
                                org.bouncycastle.crypto.params.Argon2Parameters.ARGON2_id)
                        .withMemoryAsKB(64)
                        .withIterations(1)
                        .withParallelism(1)
                        .withSalt(salt)
                        .build());
        byte[] hash = new byte[32];
        generator.generateBytes(PASSWORD.getBytes(StandardCharsets.UTF_8), hash);
        return new PasswordHash(weak, salt, hash);
    }

    private long hashesOf(Runnable request) {
        long before = metrics.get("dao.passwords.hash").timer().count();
        request.run();
        return metrics.get("dao.passwords.hash").timer().count() - before;
    }

    private double logins(String outcome) {
        return metrics.counter("dao.logins", "outcome", outcome).count();
    }

    private void restartRedis() {
        backing.redis().start();
        backing.redis().awaitReady();
        List<AttemptLimit> any = List.of(new AttemptLimit("pair:" + UUID.randomUUID(), 1));
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(() -> attempts.add(1, any, Duration.ofMinutes(1)).isPresent());
    }

    /** Also ends when a test fails: the threads that hash would wait for ever otherwise. */
    private static final class Flood implements AutoCloseable {
        private final CountDownLatch end = new CountDownLatch(1);

        String awaitEnd() {
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return "";
        }

        @Override
        public void close() {
            end.countDown();
        }
    }
}
