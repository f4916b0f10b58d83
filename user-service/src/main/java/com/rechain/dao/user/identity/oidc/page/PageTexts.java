package com.rechain.dao.user.identity.oidc.page;

import com.rechain.dao.user.shared.text.TextLanguages;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The texts of the sign-in callback pages in one language. All languages have the same keys. */
public final class PageTexts {
    private static final Map<Locale, PageTexts> ALL =
            TextLanguages.ALL.stream()
                    .collect(Collectors.toUnmodifiableMap(Function.identity(), PageTexts::load));

    private final Locale language;
    private final Properties texts;

    private PageTexts(Locale language, Properties texts) {
        this.language = language;
        this.texts = texts;
    }

    /** The texts in the language that a reader prefers, by the header {@code Accept-Language}. */
    public static PageTexts preferred(@Nullable String acceptLanguage) {
        return Objects.requireNonNull(ALL.get(TextLanguages.preferred(acceptLanguage)));
    }

    /** The texts in every language, for tests. */
    static Map<Locale, PageTexts> all() {
        return ALL;
    }

    public String language() {
        return language.toLanguageTag();
    }

    String direction() {
        return language.getLanguage().equals("ar") ? "rtl" : "ltr";
    }

    /**
     * The text with this key.
     *
     * @throws IllegalStateException if there is none
     */
    public String get(String key) {
        String text = texts.getProperty(key);
        if (text == null) {
            throw new IllegalStateException("No text " + key + " in " + language);
        }
        return text;
    }

    /** The text with this key, or {@code otherwise} if there is none. */
    public String get(String key, String otherwise) {
        return Objects.requireNonNullElse(texts.getProperty(key), otherwise);
    }

    Set<String> keys() {
        return texts.stringPropertyNames();
    }

    private static PageTexts load(Locale language) {
        String file = "texts_" + language.getLanguage() + ".properties";
        try (InputStream in = PageTexts.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("No file " + file);
            }
            Properties texts = new Properties();
            texts.load(new InputStreamReader(in, StandardCharsets.UTF_8));
            return new PageTexts(language, texts);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read " + file, e);
        }
    }
}
