package com.rechain.dao.voting.box.electorate.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Converts between a wallet's address in lower case and its 20 bytes in a column. */
public final class AddressColumn {
    private static final String PREFIX = "0x";

    private AddressColumn() {}

    public static @Nullable String read(ResultSet row, int column) throws SQLException {
        byte[] bytes = row.getBytes(column);
        return bytes == null ? null : PREFIX + HexFormat.of().formatHex(bytes);
    }

    public static byte @Nullable [] bytes(@Nullable String address) {
        return address == null ? null : HexFormat.of().parseHex(address.substring(PREFIX.length()));
    }
}
