package com.rechain.dao.user.chain.reading;

/** The reason why a token's balances are not completely read yet. */
public enum WaitingFor {
    /** The reading's block is not final yet. */
    FINALITY,
    /** Logs or balances are being read. */
    HOLDERS,
    /** The nodes fail, their answers do not add up, or their quota is used up. */
    NODES
}
