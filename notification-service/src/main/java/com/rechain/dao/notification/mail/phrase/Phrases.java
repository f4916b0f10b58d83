package com.rechain.dao.notification.mail.phrase;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.text.Bidi;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Texts by language and key, from {@code phrases/<language>.properties}. A text can have
 * placeholders for values, such as <code>{space}</code>. It is plain text: templates escape it for
 * HTML.
 */
@ApplicationScoped
public class Phrases {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    // Unicode bidi isolates (UAX #9). They stop a value from reordering the text around it.
    private static final String ISOLATE = "\u2068";
    private static final String END_OF_ISOLATE = "\u2069";

    private final Map<Language, Properties> texts = new EnumMap<>(Language.class);
    private final Map<String, String> failureKeys = new HashMap<>();

    public Phrases() {
        for (Language language : Language.values()) {
            texts.put(language, load(language));
        }
        Properties english = Objects.requireNonNull(texts.get(Language.EN));
        english.stringPropertyNames().stream()
                .filter(key -> key.startsWith("failure."))
                .forEach(key -> failureKeys.put(english.getProperty(key), key));
    }

    /** Whether there is a text with this key. All languages have the same keys. */
    public boolean has(String key) {
        return of(Language.EN).containsKey(key);
    }

    /** The text with this key, with {@code values} in their placeholders. */
    public String text(Language language, String key, Map<String, String> values) {
        String text = of(language).getProperty(key);
        if (text == null) {
            throw new IllegalArgumentException("No text " + key + " in " + language);
        }
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(placeholder ->
                        Matcher.quoteReplacement(
                                isolated(language, values.getOrDefault(placeholder.group(1), ""))));
    }

    public String text(Language language, String key) {
        return text(language, key, Map.of());
    }

    /**
     * Translates the English reason that the platform gives when it cancels a failed vote. Returns
     * empty for any other reason.
     */
    public Optional<String> failure(Language language, String reason) {
        return Optional.ofNullable(failureKeys.get(reason)).map(key -> text(language, key));
    }

    Properties of(Language language) {
        return Objects.requireNonNull(texts.get(language));
    }

    /** Wraps the value in bidi isolates if it may differ in direction from the text around it. */
    public static String isolated(Language language, String value) {
        char[] characters = value.toCharArray();
        boolean mixed =
                language.isRightToLeft() || Bidi.requiresBidi(characters, 0, characters.length);
        return mixed && !value.isEmpty() ? ISOLATE + value + END_OF_ISOLATE : value;
    }

    private static Properties load(Language language) {
        String file = "/phrases/" + language.code() + ".properties";
        Properties loaded = new Properties();
        try (InputStream in = Phrases.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("There is no file " + file);
            }
            loaded.load(new InputStreamReader(in, UTF_8));
            return loaded;
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read " + file, e);
        }
    }
}
