package com.rechain.dao.user.spaces.token;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.chain.token.SpacesOfToken;
import com.rechain.dao.user.chain.token.Token;
import jakarta.enterprise.context.ApplicationScoped;

/** Checks on the primary whether any space uses an ERC-20 token. */
@ApplicationScoped
class StoredTokenUse implements SpacesOfToken {
    private static final String SPACE =
            "SELECT 1 FROM space WHERE token_contract = ? AND token_chain_id = ? AND (closed_at IS NULL OR ?) LIMIT 1";

    private final Primary primary;

    StoredTokenUse(Primary primary) {
        this.primary = primary;
    }

    @Override
    public boolean hasSpace(Token token) {
        return exists(token, true);
    }

    @Override
    public boolean hasOpenSpace(Token token) {
        return exists(token, false);
    }

    private boolean exists(Token token, boolean evenClosed) {
        return Sql.of(SPACE, token.contract().hex(), token.chainId(), evenClosed).exists(primary);
    }
}
