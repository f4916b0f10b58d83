package com.rechain.dao.notification.mail.phrase;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A language of mails and pages. */
public enum Language {
    EN,
    DE,
    ES,
    FR,
    AR;

    private final Locale locale = Locale.forLanguageTag(name().toLowerCase(Locale.ROOT));

    /** The language of a locale such as {@code de-AT}; English if there is none. */
    public static Language of(@Nullable String locale) {
        return locale == null ? EN : find(locale).orElse(EN);
    }

    /** The language with a code such as {@code de}, or of a locale such as {@code de-AT}. */
    public static Optional<Language> find(String locale) {
        String code = Locale.forLanguageTag(locale.replace('_', '-')).getLanguage();
        return Arrays.stream(values()).filter(language -> language.code().equals(code)).findFirst();
    }

    /** The code in {@code lang} attributes and file names. */
    public String code() {
        return locale.getLanguage();
    }

    public Locale locale() {
        return locale;
    }

    /** Formats a number with Latin digits, which dates use too. */
    public String number(BigDecimal value, int maxDecimals) {
        NumberFormat format = NumberFormat.getInstance(withLatinDigits());
        format.setMaximumFractionDigits(maxDecimals);
        return format.format(value);
    }

    /** A share between 0 and 1 as a percentage, with all its decimals. */
    public String percent(BigDecimal share) {
        NumberFormat format = NumberFormat.getPercentInstance(withLatinDigits());
        format.setMaximumFractionDigits(share.scale());
        return format.format(share);
    }

    public Locale withLatinDigits() {
        return Locale.forLanguageTag(code() + "-u-nu-latn");
    }

    /** The value of the {@code dir} attribute. */
    public String direction() {
        return isRightToLeft() ? "rtl" : "ltr";
    }

    public boolean isRightToLeft() {
        return this == AR;
    }
}
