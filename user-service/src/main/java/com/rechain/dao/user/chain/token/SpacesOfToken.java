package com.rechain.dao.user.chain.token;

/**
 * Checks whether any space uses an ERC-20 token. Implemented in {@code spaces}, which depends on
 * this package.
 */
public interface SpacesOfToken {
    boolean hasSpace(Token token);

    boolean hasOpenSpace(Token token);
}
