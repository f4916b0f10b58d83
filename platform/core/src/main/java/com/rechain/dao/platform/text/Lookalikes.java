package com.rechain.dao.platform.text;

import com.ibm.icu.text.Bidi;
import com.ibm.icu.text.SpoofChecker;
import java.util.regex.Pattern;

/** Finds texts that look the same to readers, by the rules of UTS 39. */
public final class Lookalikes {
    private static final Pattern BLANKS = Pattern.compile("\\s+", Pattern.UNICODE_CHARACTER_CLASS);

    private Lookalikes() {}

    /**
     * The skeleton of {@code text}. Texts that look alike have the same skeleton. It is not for
     * display.
     */
    public static String skeleton(String text) {
        String shown =
                text.codePoints()
                        .filter(c -> !InvisibleCharacters.isInvisible(c))
                        .collect(
                                StringBuilder::new,
                                StringBuilder::appendCodePoint,
                                StringBuilder::append)
                        .toString();
        return Tables.CHECKER.getBidiSkeleton(Bidi.LTR, BLANKS.matcher(shown).replaceAll(" "));
    }

    /** Loaded when first needed. */
    private static final class Tables {
        static final SpoofChecker CHECKER = new SpoofChecker.Builder().build();
    }
}
