package com.rechain.dao.user.identity.token;

import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.runtime.failure.Unavailability;
import com.rechain.dao.platform.security.VerificationKeys;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Creates, publishes, activates and deletes the keys that sign access tokens. The keys are in the
 * database, which all instances share. Each instance verifies tokens with a copy that is at most
 * {@link TokenConfig#checkEvery} old.
 */
@Singleton
public class SigningKeys implements VerificationKeys {
    private static final Logger LOG = Logger.getLogger(SigningKeys.class);

    private final SigningKeyRepository keys;
    private final KeyEncryption encryption;
    private final TokenConfig config;
    private final Clock clock;
    private volatile KeyRing ring = KeyRing.EMPTY;

    SigningKeys(
            SigningKeyRepository keys, KeyEncryption encryption, TokenConfig config, Clock clock) {
        this.keys = keys;
        this.encryption = encryption;
        this.config = config;
        this.clock = clock;
    }

    /**
     * Loads the keys at the start. If the database cannot be reached, this is retried every second.
     */
    void start(@Observes StartupEvent event) {
        loadFirst();
    }

    /** Retries until there are keys: without them signing in is impossible. */
    @Scheduled(every = "1s", delayed = "1s", concurrentExecution = ConcurrentExecution.SKIP)
    void loadFirst() {
        if (loaded()) {
            return;
        }
        try {
            check();
        } catch (RuntimeException e) {
            LOG.logf(
                    Unavailability.isCauseOf(e) ? RetryLog.levelOfOutage() : Logger.Level.WARN,
                    "Failed to load the signing keys; will retry in a second: %s",
                    e.toString());
        }
    }

    /** Loads what other instances have changed, and rotates the keys if it is time. */
    @Scheduled(
            every = "${dao.tokens.check-every:15s}",
            delayed = "${dao.tokens.check-every:15s}",
            concurrentExecution = ConcurrentExecution.SKIP)
    synchronized void check() {
        List<KeyTimes> known = QuarkusTransaction.requiringNew().call(this::times);
        RotationPlan plan = RotationPlan.at(clock.instant(), known, config);
        if (plan.nextActivatesAt().isPresent() || !plan.retired().isEmpty()) {
            Optional<KeyPair> pair = plan.nextActivatesAt().map(_ -> newPair());
            QuarkusTransaction.requiringNew().run(() -> rotateWhenDue(pair));
        }
        reload();
    }

    /**
     * Rotates now: the new key is published at once, and signs as soon as every verifier has had
     * time to fetch it.
     *
     * @return the id of the new key
     */
    public String rotate() {
        KeyPair pair = newPair();
        String kid =
                QuarkusTransaction.requiringNew()
                        .call(() ->
                                addLocked(pair, clock.instant().plus(config.promptPrepublish())));
        reload();
        LOG.infof(
                "Rotated the signing keys; new access tokens are signed with key %s after %s",
                kid, config.promptPrepublish());
        return kid;
    }

    /**
     * Revokes all keys and signs with a new one from now on. All access tokens become invalid;
     * sessions continue.
     *
     * @return the id of the new key
     */
    public String replaceCompromised() {
        KeyPair pair = newPair();
        String kid = QuarkusTransaction.requiringNew().call(() -> revokeAll(pair));
        reload();
        LOG.warnf(
                "Revoked all signing keys; key %s signs the new access tokens, and clients have to refresh theirs",
                kid);
        return kid;
    }

    /** The key pair to sign with now; empty if no keys have been loaded yet. */
    Optional<KeyRing.Entry> signer() {
        return ring.signer(clock.instant());
    }

    KeyRing ring() {
        return ring;
    }

    @Override
    public boolean loaded() {
        return !ring.entries().isEmpty();
    }

    @Override
    public @Nullable PublicKey find(String keyId) {
        return ring.publicKey(keyId);
    }

    private List<KeyTimes> times() {
        return keys.listAll().stream().map(SigningKey::times).toList();
    }

    /** Call it before taking the lock: it can take longer than other instances wait for that. */
    private KeyPair newPair() {
        return KeyPairs.generate(config.keyBits());
    }

    private void rotateWhenDue(Optional<KeyPair> pair) {
        keys.lockRotation();
        // Checked again under the lock: another instance may have rotated the keys meanwhile.
        RotationPlan plan = RotationPlan.at(clock.instant(), times(), config);
        plan.retired().forEach(keys::deleteById);
        pair.ifPresent(next -> plan.nextActivatesAt().ifPresent(at -> add(next, at)));
    }

    private String addLocked(KeyPair pair, Instant activatesAt) {
        keys.lockRotation();
        return add(pair, activatesAt);
    }

    private String revokeAll(KeyPair pair) {
        keys.lockRotation();
        Instant now = clock.instant();
        keys.listAll().forEach(key -> key.revoke(now));
        return add(pair, now);
    }

    private String add(KeyPair pair, Instant activatesAt) {
        String kid = KeyPairs.kid(pair.getPublic());
        keys.persist(
                new SigningKey(
                        kid,
                        pair.getPublic().getEncoded(),
                        encryption.encrypt(kid, pair.getPrivate().getEncoded()),
                        clock.instant(),
                        activatesAt));
        LOG.infof(
                "Created signing key %s; access tokens are signed with it from %s on",
                kid, activatesAt);
        return kid;
    }

    private synchronized void reload() {
        ring =
                QuarkusTransaction.requiringNew()
                        .call(() ->
                                new KeyRing(
                                        keys.listAll().stream()
                                                .filter(key -> key.times().isTrusted())
                                                .map(this::entry)
                                                .toList()));
    }

    private KeyRing.Entry entry(SigningKey key) {
        return new KeyRing.Entry(
                key.times(),
                KeyPairs.publicKey(key.publicKey()),
                KeyPairs.privateKey(encryption.decrypt(key.kid(), key.encryptedPrivateKey())));
    }

    /** How long a verifier may use the key set that it has fetched. */
    Duration keySetMaxAge() {
        return config.checkEvery();
    }
}
