package com.rechain.dao.user.spaces.core.space.lookup;

import com.rechain.dao.user.chain.ChainAddresses;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The ERC-20 token that gives the weights of a space. */
public record SpaceToken(
        @Schema(examples = "1") long chainId,
        @Schema(examples = ChainAddresses.EXAMPLE) String contract) {

    public static @Nullable SpaceToken read(ResultSet row) throws SQLException {
        String contract = row.getString("token_contract");
        return contract == null ? null : new SpaceToken(row.getLong("token_chain_id"), contract);
    }
}
