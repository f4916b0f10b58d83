package com.rechain.dao.tally.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON strictly by RFC 8259: UTF-8, no duplicate names, no trailing text, no extensions.
 * Depth and numbers are limited.
 */
public final class StrictJson {

    private static final int MAX_DEPTH = 64;
    private static final int MAX_NUMBER_LENGTH = 400;
    private static final int MAX_QUOTED_NAME_LENGTH = 100;
    private static final String EXPONENT_TOO_LONG = "Number exponent too long";

    private static final JsonMapper MAPPER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(MAX_DEPTH)
                                                    .maxNumberLength(MAX_NUMBER_LENGTH)
                                                    .build())
                                    .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .disable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
                    .build();

    private StrictJson() {}

    public static Parsed<JsonNode> parse(String json) {
        try (JsonParser parser = MAPPER.createParser(json)) {
            return parse(parser);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Parsed<JsonNode> parse(byte[] utf8) {
        try (JsonParser parser = MAPPER.createParser(utf8)) {
            Parsed<JsonNode> parsed = parse(parser);
            return parsed instanceof Parsed.Accepted || !isReadAsUtf8(parser)
                    ? parsed
                    : encodingFault(utf8).orElse(parsed);
        } catch (CharConversionException _) {
            return Parsed.refused("", "utf-8", notUtf8(""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Jackson also accepts UTF-16 and UTF-32. It reads these as characters, without byte offsets.
     */
    private static boolean isReadAsUtf8(JsonParser parser) {
        return parser.currentLocation().getByteOffset() >= 0;
    }

    /**
     * Finds the first byte that is not UTF-8. The parser reports such bytes only within names and
     * strings. Elsewhere, or if the text ends too early, it reports invalid JSON.
     */
    private static Optional<Parsed<JsonNode>> encodingFault(byte... text) {
        CharBuffer read = CharBuffer.allocate(text.length);
        if (!UTF_8.newDecoder().decode(ByteBuffer.wrap(text), read, true).isError()) {
            return Optional.empty();
        }
        String before = read.flip().toString();
        long line = 1 + before.chars().filter(character -> character == '\n').count();
        int column = before.length() - before.lastIndexOf('\n');
        return Optional.of(Parsed.refused("", "utf-8", notUtf8(where(line, column))));
    }

    private static Parsed<JsonNode> parse(JsonParser parser) throws IOException {
        try {
            JsonNode node = MAPPER.readTree(parser);
            return node == null
                    ? Parsed.refused("", "json", "The text is empty.")
                    : new Parsed.Accepted<>(node);
        } catch (JsonProcessingException broken) {
            return new Parsed.Refused<>(List.of(fault(broken, parser.currentLocation())));
        } catch (NumberFormatException _) {
            return new Parsed.Refused<>(List.of(fault(tooLarge(parser), null)));
        }
    }

    /**
     * Reads a stream by the same rules. {@link #tree} reads its values.
     *
     * @throws IOException if {@code in} cannot be read. For invalid JSON it is a {@link
     *     JsonProcessingException}, here or from the parser, which {@link
     *     #sentence(JsonProcessingException, JsonParser)} explains
     */
    public static JsonParser stream(InputStream in) throws IOException {
        JsonParser parser = MAPPER.createParser(in);
        // Each value is read separately, so more tokens after it are no error.
        parser.setCodec(MAPPER.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS));
        return parser;
    }

    /** The current value of a {@link #stream}, as a tree. */
    public static JsonNode tree(JsonParser parser) throws IOException {
        try {
            return parser.readValueAsTree();
        } catch (NumberFormatException _) {
            throw tooLarge(parser);
        }
    }

    /** For a number such as 1e99999999999, which the parser accepts but a tree cannot hold. */
    private static StreamConstraintsException tooLarge(JsonParser parser) {
        return new StreamConstraintsException(EXPONENT_TOO_LONG, parser.currentLocation());
    }

    /** Describes a syntax error and its position in one sentence. */
    public static String sentence(JsonProcessingException broken) {
        return fault(broken, null).message();
    }

    /** Describes a syntax error that {@code parser} met, and its position, in one sentence. */
    public static String sentence(JsonProcessingException broken, JsonParser parser) {
        return fault(broken, parser.currentLocation()).message();
    }

    /**
     * @param reached how far the text was read; used if the exception has no location
     */
    private static Fault fault(JsonProcessingException broken, @Nullable JsonLocation reached) {
        String where = where(broken.getLocation() == null ? reached : broken.getLocation());
        String cause = broken.getOriginalMessage();
        if (cause.startsWith("Duplicate field")) {
            return new Fault(
                    "",
                    "unique-names",
                    "A name is used twice in one object: %s%s.".formatted(quoted(cause), where));
        }
        if (cause.startsWith("Invalid UTF-8")) {
            return new Fault("", "utf-8", notUtf8(where));
        }
        if (cause.startsWith("Document nesting depth")) {
            return new Fault(
                    "", "json", "More than %d levels are nested%s.".formatted(MAX_DEPTH, where));
        }
        if (cause.startsWith("Number value length")) {
            return new Fault(
                    "",
                    "json",
                    "A number has more than %d characters%s.".formatted(MAX_NUMBER_LENGTH, where));
        }
        if (cause.equals(EXPONENT_TOO_LONG)) {
            return new Fault(
                    "", "json", "A number has too many digits in its exponent" + where + ".");
        }
        return new Fault("", "json", "The text is not valid JSON" + where + ".");
    }

    private static String notUtf8(String where) {
        return "The text is not UTF-8" + where + ". Save it in that encoding.";
    }

    /** The name between the quotes of a parser's message, short enough for a sentence. */
    private static String quoted(String cause) {
        String name = cause.substring(cause.indexOf('\'') + 1, cause.lastIndexOf('\''));
        String line = name.replaceAll("\\p{Cntrl}", " ");
        return line.length() <= MAX_QUOTED_NAME_LENGTH
                ? line
                : line.substring(0, MAX_QUOTED_NAME_LENGTH) + "…";
    }

    private static String where(@Nullable JsonLocation at) {
        return at == null ? "" : where(at.getLineNr(), at.getColumnNr());
    }

    private static String where(long line, int column) {
        return " (line %d, column %d)".formatted(line, column);
    }
}
