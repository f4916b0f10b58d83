package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.rechain.dao.user.spaces.imports.list.file.ListFileErrors;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.regex.Pattern;

/** Writes the numbers of a workbook as its user sees them. */
final class WorksheetNumbers {
    // Spreadsheets show 15 digits. Further ones are rounding errors, as in 345.00000000000006.
    private static final MathContext SHOWN = new MathContext(15);
    private static final int MAX_SCALE = 400;

    private static final Pattern STORED =
            Pattern.compile("[+-]?(?=\\.?\\d)\\d{0,400}+(\\.\\d{0,400})?([eE][+-]?\\d+)?");

    private WorksheetNumbers() {}

    static boolean isNumber(String stored) {
        return STORED.matcher(stored).matches();
    }

    /** The number with a decimal point, and without an exponent. 12.5% is 12.5. */
    static String text(BigDecimal stored, boolean isPercentage) {
        if (Math.abs((long) stored.scale()) > MAX_SCALE) {
            throw ListFileErrors.damaged();
        }
        BigDecimal value = stored.scale() <= 0 ? stored : stored.round(SHOWN);
        return value.movePointRight(isPercentage ? 2 : 0).stripTrailingZeros().toPlainString();
    }
}
