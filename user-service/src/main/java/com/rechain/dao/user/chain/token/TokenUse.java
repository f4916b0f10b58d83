package com.rechain.dao.user.chain.token;

/**
 * Tells whether spaces need a token. The spaces implement it, since they depend on this package.
 */
public interface TokenUse {
    boolean hasSpace(Token token);

    boolean hasOpenSpace(Token token);
}
