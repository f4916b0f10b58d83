package com.rechain.dao.user.identity.password;

/** Computes Argon2id version 19. All engines compute the same hashes, at different speed. */
public interface Argon2Engine {
    int HASH_LENGTH = 32;

    String name();

    /**
     * The hash of {@code password} with {@code salt}. Many threads may call it at the same time.
     */
    byte[] hash(byte[] password, byte[] salt, Argon2Parameters parameters);

    /** The fastest engine that works on this machine. */
    static Argon2Engine best(boolean nativeAllowed) {
        return nativeAllowed
                ? NativeArgon2.load()
                        .<Argon2Engine>map(engine -> engine)
                        .orElseGet(PortableArgon2::new)
                : new PortableArgon2();
    }
}
