package com.rechain.dao.user.spaces.imports.weightimport;

import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A number of people and their total weight. */
public record HeadcountAndWeight(int people, BigInteger weight) {
    public static HeadcountAndWeight read(ResultSet row) throws SQLException {
        return new HeadcountAndWeight(row.getInt(1), row.getBigDecimal(2).toBigIntegerExact());
    }
}
