package com.rechain.dao.platform.domain.weight;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts stored voting weights (whole numbers) to the amounts that people see: with 2 decimals
 * and the unit "shares", the weight 1250 is 12.5 shares.
 *
 * @param unit null if weights have no name
 */
public record WeightScale(int decimals, @Nullable String unit) {
    public static final int MAX_DECIMALS = 18;

    /** The most digits of a weight in the smallest unit. */
    public static final int MAX_DIGITS = 38;

    /** Whole numbers without a unit. */
    public static final WeightScale PLAIN = new WeightScale(0, null);

    /** The scale in the columns {@code weight_decimals} and {@code weight_unit}. */
    public static WeightScale read(ResultSet row) throws SQLException {
        return new WeightScale(row.getInt("weight_decimals"), row.getString("weight_unit"));
    }

    /** The weight that is displayed as 1. */
    public BigInteger one() {
        return BigInteger.TEN.pow(decimals);
    }

    /** The amount that a weight stands for, without zeros at the end of its decimals. */
    public BigDecimal amount(BigInteger weight) {
        return amount(new BigDecimal(weight));
    }

    /** The amount of a score, which can have a fraction of the smallest unit. */
    public BigDecimal amount(BigDecimal weight) {
        if (decimals == 0) {
            return weight;
        }
        BigDecimal amount = weight.movePointLeft(decimals).stripTrailingZeros();
        return amount.scale() < 0 ? amount.setScale(0, RoundingMode.UNNECESSARY) : amount;
    }

    /** The weight of an amount; empty if it is negative, has too many decimals or is too large. */
    public Optional<BigInteger> weight(BigDecimal amount) {
        BigDecimal exact = amount.stripTrailingZeros();
        boolean fits =
                exact.signum() >= 0
                        && exact.scale() <= decimals
                        && (long) exact.precision() - exact.scale() + decimals <= MAX_DIGITS;
        return fits
                ? Optional.of(exact.movePointRight(decimals).toBigIntegerExact())
                : Optional.empty();
    }

    /** The weight of the same amount with other decimals; empty if they cannot hold it. */
    public static Optional<BigInteger> convert(BigInteger weight, int from, int to) {
        return new WeightScale(to, null).weight(new BigDecimal(weight, from));
    }

    /** A weight as the API writes it in messages, such as "1250.5 shares". */
    public String text(BigInteger weight) {
        return withUnit(amount(weight).toPlainString());
    }

    /** Appends the unit, if there is one, to a formatted number. */
    public String withUnit(String number) {
        return unit == null ? number : number + " " + unit;
    }
}
