package com.rechain.dao.user.spaces.core.space.lookup;

import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.user.shared.text.NameSearch;
import org.jspecify.annotations.Nullable;

/** Filters a list of spaces by a part of the name, or by an ERC-20 token's contract address. */
public record SpaceFilter(@Nullable NameSearch search, @Nullable Address token) {
    public static final SpaceFilter ALL = new SpaceFilter(null, null);

    Sql addTo(Sql select) {
        if (search != null) {
            select.add(search.condition("name"));
        }
        if (token != null) {
            select.add(" AND token_contract = ?", token.hex());
        }
        return select;
    }
}
