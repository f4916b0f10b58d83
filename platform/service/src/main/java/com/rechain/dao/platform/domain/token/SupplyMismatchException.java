package com.rechain.dao.platform.domain.token;

/** The balances of a reading do not add up to the token's supply. */
public class SupplyMismatchException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SupplyMismatchException() {
        super("The balances of the token do not add up to its supply");
    }
}
