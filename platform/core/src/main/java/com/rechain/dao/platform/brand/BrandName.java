package com.rechain.dao.platform.brand;

/**
 * The name under which the operator runs the platform.
 *
 * @param text one line
 */
public record BrandName(String text) {
    /** The name if the operator sets none. */
    public static final BrandName DEFAULT = new BrandName("REChain DAO");

    private static final int MAX_LENGTH = 60;

    /** Parses the setting, ignoring white space around it. */
    public static BrandName of(String value) {
        String text = value.strip();
        boolean isOneLine = text.codePoints().noneMatch(Character::isISOControl);
        if (text.isEmpty() || text.length() > MAX_LENGTH || !isOneLine) {
            throw new IllegalArgumentException(
                    "The name must be one line with 1 to %d characters.".formatted(MAX_LENGTH));
        }
        return new BrandName(text);
    }
}
