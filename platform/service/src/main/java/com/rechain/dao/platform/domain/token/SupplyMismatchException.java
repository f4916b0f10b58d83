package com.rechain.dao.platform.domain.token;

/** The ERC-20 balances read for a vote do not add up to the token's total supply. */
public class SupplyMismatchException extends RuntimeException {
    SupplyMismatchException() {
        super("The balances of the token do not add up to its supply");
    }
}
