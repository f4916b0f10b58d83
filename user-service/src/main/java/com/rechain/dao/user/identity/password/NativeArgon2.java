package com.rechain.dao.user.identity.password;

import de.mkammerer.argon2.Argon2Advanced;
import de.mkammerer.argon2.Argon2Factory;
import de.mkammerer.argon2.Argon2Factory.Argon2Types;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Computes Argon2id with the reference implementation in native code. */
final class NativeArgon2 implements Argon2Engine {
    private static final Logger LOG = Logger.getLogger(NativeArgon2.class);
    private static final Argon2Parameters TEST_PARAMETERS = new Argon2Parameters(64, 1, 1);

    private final Argon2Advanced library;

    private NativeArgon2(Argon2Advanced library) {
        this.library = library;
    }

    /** The native engine; empty if there is no library for this machine or it cannot be loaded. */
    static Optional<NativeArgon2> load() {
        try {
            NativeArgon2 engine =
                    new NativeArgon2(
                            Argon2Factory.createAdvanced(Argon2Types.ARGON2id, 16, HASH_LENGTH));
            // The library is only linked at the first call, so compute a test hash.
            engine.hash(new byte[15], new byte[16], TEST_PARAMETERS);
            return Optional.of(engine);
        } catch (LinkageError | RuntimeException e) {
            LOG.warnf(
                    "Failed to load the native Argon2 library; hashing takes twice as long: %s",
                    e.toString());
            return Optional.empty();
        }
    }

    @Override
    public String name() {
        return "native";
    }

    @Override
    public byte[] hash(byte[] password, byte[] salt, Argon2Parameters parameters) {
        return library.rawHash(
                parameters.iterations(),
                parameters.memoryKib(),
                parameters.parallelism(),
                password.clone(), // the library wipes what it is given
                salt);
    }
}
