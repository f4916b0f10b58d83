package com.rechain.dao.tally.chain.token;

import com.rechain.dao.tally.chain.node.NodeException;

/** The node worked, but the ERC-20 contract failed or returned malformed data. */
public final class TokenException extends NodeException {

    private static final long serialVersionUID = 1L;

    TokenException(String message) {
        super(message);
    }
}
