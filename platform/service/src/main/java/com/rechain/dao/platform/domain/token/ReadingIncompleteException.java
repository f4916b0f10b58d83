package com.rechain.dao.platform.domain.token;

/** user-service has not read all ERC-20 token balances for a vote yet; retry later. */
public class ReadingIncompleteException extends RuntimeException {
    private final WaitingFor waitingFor;

    ReadingIncompleteException(WaitingFor waitingFor) {
        super("The reading of the token waits for " + waitingFor);
        this.waitingFor = waitingFor;
    }

    public WaitingFor waitingFor() {
        return waitingFor;
    }
}
