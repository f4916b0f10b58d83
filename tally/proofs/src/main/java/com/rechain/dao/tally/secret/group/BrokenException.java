package com.rechain.dao.tally.secret.group;

/** A message of the protocol does not have its form, or one of its proofs is false. */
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
