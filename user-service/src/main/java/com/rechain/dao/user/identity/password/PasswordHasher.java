package com.rechain.dao.user.identity.password;

import com.rechain.dao.platform.security.RandomBytes;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.Optional;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Hashes and verifies passwords. Without a stored hash, a check does the same work, so that its
 * timing does not reveal which accounts exist.
 */
@ApplicationScoped
public class PasswordHasher {
    private static final Logger LOG = Logger.getLogger(PasswordHasher.class);

    private static final int SALT_LENGTH = 16;

    private final HashPool pool;
    private final Argon2Parameters parameters;
    private final Argon2Engine engine;
    private final Optional<HmacSha256> pepper;
    private final PasswordHash dummy;

    PasswordHasher(HashPool pool, PasswordConfig config) {
        this.pool = pool;
        parameters = Argon2Parameters.of(config);
        engine = Argon2Engine.best(config.nativeLibrary());
        pepper = config.pepper().map(HmacSha256::withKey);
        dummy =
                new PasswordHash(
                        parameters,
                        RandomBytes.next(SALT_LENGTH),
                        new byte[Argon2Engine.HASH_LENGTH]);
        LOG.infof("Hashing passwords with the %s engine and %s", engine.name(), parameters);
    }

    /**
     * The hash of {@code password} with a new salt.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed
     */
    public PasswordHash hash(String password) {
        byte[] salt = RandomBytes.next(SALT_LENGTH);
        byte[] hash = pool.run(() -> engine.hash(bytes(password), salt, parameters));
        return new PasswordHash(parameters, salt, hash);
    }

    /**
     * Whether {@code stored} is a hash of {@code password}. Without a stored hash it is false,
     * after the same work.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed
     */
    public boolean matches(String password, @Nullable PasswordHash stored) {
        PasswordHash against = stored == null ? dummy : stored;
        byte[] hash =
                pool.run(() -> engine.hash(bytes(password), against.salt(), against.parameters()));
        return against.hasValue(hash) && stored != null;
    }

    /**
     * Lets callers check for overload before they do other work.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed
     */
    public void requireCapacity() {
        pool.requireCapacity();
    }

    /** Whether {@code stored} was made with other parameters than the current ones. */
    public boolean isOutdated(PasswordHash stored) {
        return !stored.parameters().equals(parameters);
    }

    /** The bytes to hash: the NFKC-normalized password, or its HMAC if a pepper is set. */
    private byte[] bytes(String password) {
        byte[] text = Normalizer.normalize(password, Form.NFKC).getBytes(StandardCharsets.UTF_8);
        return pepper.map(key -> key.of(text)).orElse(text);
    }
}
