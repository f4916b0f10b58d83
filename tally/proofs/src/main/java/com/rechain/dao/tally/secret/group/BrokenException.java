package com.rechain.dao.tally.secret.group;

/**
 * Thrown if a message of the secret-ballot protocol (Belenios) is malformed, or one of its proofs
 * is invalid.
 */
public final class BrokenException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /**
     * @param why a clause in lower case, without anything from the message
     */
    public BrokenException(String why) {
        super(why);
    }

    public static void unless(boolean holds, String why) {
        if (!holds) {
            throw new BrokenException(why);
        }
    }
}
