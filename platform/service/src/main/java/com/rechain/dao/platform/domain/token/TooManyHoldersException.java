package com.rechain.dao.platform.domain.token;

/** An ERC-20 token has more holders and delegates than one vote can list. */
public class TooManyHoldersException extends RuntimeException {
    public TooManyHoldersException() {
        super("The token has too many holders for a vote");
    }
}
