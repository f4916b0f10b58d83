package com.rechain.dao.platform.text;

import com.ibm.icu.lang.UCharacter;
import com.ibm.icu.lang.UCharacterDirection;
import com.ibm.icu.lang.UProperty;

/** Removes invisible characters that have no effect where they stand, and keeps the others. */
final class InvisibleCharacters {
    private static final int ZERO_WIDTH_SPACE = 0x200B;
    private static final int NON_JOINER = 0x200C;
    private static final int JOINER = 0x200D;
    private static final int LEFT_TO_RIGHT_MARK = 0x200E;
    private static final int RIGHT_TO_LEFT_MARK = 0x200F;
    private static final int ARABIC_MARK = 0x061C;
    private static final int LEFT_TO_RIGHT_OVERRIDE = 0x202D;
    private static final int RIGHT_TO_LEFT_OVERRIDE = 0x202E;
    private static final int TEXT_STYLE = 0xFE0E;
    private static final int EMOJI_STYLE = 0xFE0F;
    private static final int BLACK_FLAG = 0x1F3F4;
    private static final int FIRST_TAG = 0xE0020;
    private static final int LAST_TAG = 0xE007F;
    // The flags of England, Scotland and Wales have six tag characters.
    private static final int MAX_TAGS = 7;
    // How far from a direction mark a letter is searched. Limits the work on a text full of marks.
    private static final int REACH = 16;

    private final int[] text;

    private InvisibleCharacters(int[] text) {
        this.text = text;
    }

    /** {@code text} without invisible characters that have no effect. */
    static String drop(String text) {
        InvisibleCharacters all = new InvisibleCharacters(text.codePoints().toArray());
        StringBuilder kept = new StringBuilder(text.length());
        for (int i = 0; i < all.text.length; i++) {
            int c = all.text[i];
            if (!isInvisible(c) || forcesDirection(c) || all.hasEffect(i)) {
                kept.appendCodePoint(c);
            }
        }
        return kept.toString();
    }

    static boolean isInvisible(int c) {
        return UCharacter.hasBinaryProperty(c, UProperty.DEFAULT_IGNORABLE_CODE_POINT)
                || (c >= 0xFFF9 && c <= 0xFFFB);
    }

    /** Whether {@code c} forces a reading direction on the text after it, whatever its script. */
    static boolean forcesDirection(int c) {
        return c == LEFT_TO_RIGHT_OVERRIDE || c == RIGHT_TO_LEFT_OVERRIDE;
    }

    private boolean hasEffect(int i) {
        int c = text[i];
        return switch (c) {
            case NON_JOINER -> shapesLetters(i - 1);
            case JOINER -> shapesLetters(i - 1) || joinsEmoji(i);
            case ZERO_WIDTH_SPACE -> isScriptWithoutSpaces(i - 1);
            case LEFT_TO_RIGHT_MARK -> hasLetterOfDirectionNearby(i, false);
            case RIGHT_TO_LEFT_MARK, ARABIC_MARK -> hasLetterOfDirectionNearby(i, true);
            default -> selectsVariant(i) || isOfAFlag(i) || fillsASyllable(i);
        };
    }

    /** In Arabic, Indic and similar scripts, a joiner selects the form of the letter before it. */
    private boolean shapesLetters(int i) {
        int letter = i;
        while (isMark(at(letter))) {
            letter--;
        }
        return Character.isLetter(at(letter))
                && (value(letter, UProperty.JOINING_TYPE) != UCharacter.JoiningType.NON_JOINING
                        || value(letter, UProperty.INDIC_SYLLABIC_CATEGORY)
                                != UCharacter.IndicSyllabicCategory.OTHER);
    }

    private boolean joinsEmoji(int i) {
        int before = i - 1;
        while (has(before, UProperty.VARIATION_SELECTOR) || has(before, UProperty.EMOJI_MODIFIER)) {
            before--;
        }
        return has(before, UProperty.EXTENDED_PICTOGRAPHIC)
                && has(i + 1, UProperty.EXTENDED_PICTOGRAPHIC);
    }

    /** Khmer, Thai and similar scripts write no spaces between words. */
    private boolean isScriptWithoutSpaces(int i) {
        return value(i, UProperty.LINE_BREAK) == UCharacter.LineBreak.COMPLEX_CONTEXT;
    }

    /** Whether this is a variation selector after a character that has variants. */
    private boolean selectsVariant(int i) {
        boolean ofEmoji = text[i] == TEXT_STYLE || text[i] == EMOJI_STYLE;
        return has(i, UProperty.VARIATION_SELECTOR)
                && (ofEmoji
                        ? has(i - 1, UProperty.EMOJI)
                        : !WrittenText.showsNothing(Character.toString(at(i - 1))));
    }

    private boolean isOfAFlag(int i) {
        int first = i;
        while (isTag(at(first)) && i - first < MAX_TAGS) {
            first--;
        }
        return first < i && at(first) == BLACK_FLAG;
    }

    /**
     * A direction mark positions neutral characters next to a letter of its own direction. Without
     * such a letter nearby it would only reorder the words.
     */
    private boolean hasLetterOfDirectionNearby(int i, boolean rightToLeft) {
        return isStrong(i, -1, rightToLeft) || isStrong(i, 1, rightToLeft);
    }

    private boolean isStrong(int i, int step, boolean rightToLeft) {
        for (int reach = 1; reach <= REACH; reach++) {
            int c = at(i + step * reach);
            switch (isInvisible(c)
                    ? UCharacterDirection.BOUNDARY_NEUTRAL
                    : UCharacter.getDirection(c)) {
                case UCharacterDirection.LEFT_TO_RIGHT -> {
                    return !rightToLeft;
                }
                case UCharacterDirection.RIGHT_TO_LEFT,
                        UCharacterDirection.RIGHT_TO_LEFT_ARABIC -> {
                    return rightToLeft;
                }
                default -> {
                    // Neutral: look at the next one.
                }
            }
        }
        return false;
    }

    /** Whether this is a filler for a missing part of an old Korean syllable. */
    private boolean fillsASyllable(int i) {
        return isJamo(at(i)) && (isJamo(at(i - 1)) || isJamo(at(i + 1)));
    }

    private static boolean isJamo(int c) {
        return c >= 0x1100 && c <= 0x11FF;
    }

    private static boolean isTag(int c) {
        return c >= FIRST_TAG && c <= LAST_TAG;
    }

    private static boolean isMark(int c) {
        return switch (Character.getType(c)) {
            case Character.NON_SPACING_MARK, Character.COMBINING_SPACING_MARK -> true;
            default -> false;
        };
    }

    private boolean has(int i, int property) {
        return UCharacter.hasBinaryProperty(at(i), property);
    }

    private int value(int i, int property) {
        return UCharacter.getIntPropertyValue(at(i), property);
    }

    /** The character at {@code i}, or NUL if that is outside the text. */
    private int at(int i) {
        return i >= 0 && i < text.length ? text[i] : 0;
    }
}
