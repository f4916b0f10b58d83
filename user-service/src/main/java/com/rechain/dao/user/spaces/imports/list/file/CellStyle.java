package com.rechain.dao.user.spaces.imports.list.file;

/**
 * How a sheet shows a cell.
 *
 * @param colours its text and background colours, only for comparing; empty for black on white
 * @param decimals the number of decimals shown; -1 if its format does not say
 */
public record CellStyle(boolean isStruck, String colours, int decimals, boolean isPercentage) {
    public static final CellStyle PLAIN = new CellStyle(false, "", -1, false);

    public CellStyle struck() {
        return new CellStyle(true, colours, decimals, isPercentage);
    }
}
