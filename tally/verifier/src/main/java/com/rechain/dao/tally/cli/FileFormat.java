package com.rechain.dao.tally.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.CharBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The formats that the command line counts. */
enum FileFormat {
    VOTE_FILE,
    BLT,
    ABIF,
    PREFLIB;

    private static final int FIRST_CHARACTERS = 1 << 18;

    /** Detects the format from the options, then the content, then the name (a pipe has none). */
    static FileFormat of(VoteFile.Source source, TallyOptions options)
            throws IOException, BadFileException {
        Optional<String> asked = options.oneOf("--format", "blt", "abif", "preflib");
        if (asked.isPresent()) {
            return valueOf(asked.get().toUpperCase(Locale.ROOT));
        }
        CharBuffer start = CharBuffer.allocate(FIRST_CHARACTERS);
        try (InputStream in = source.open();
                Reader text = LineReader.decode(in, options)) {
            int read = 0;
            while (read >= 0 && start.hasRemaining()) {
                read = text.read(start);
            }
        }
        List<String> lines = start.flip().toString().lines().map(LineReader::plain).toList();
        return ofContent(lines).orElseGet(() -> ofName(options.file().toLowerCase(Locale.ROOT)));
    }

    private static Optional<FileFormat> ofContent(List<String> lines) throws BadFileException {
        String first =
                lines.stream()
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                        .findFirst()
                        .orElse("");
        if (first.matches("(?s)[0-9]+|/\\*.*|[0-9]+\\s+[0-9].*")) {
            return Optional.of(first.matches("[0-9]+") ? PREFLIB : BLT);
        }
        if (first.matches("[0-9]+[,;][0-9]+[,;]*")) {
            throw new BadFileException(
                    "The file looks like BLT that was saved as CSV. Separate its numbers by blanks.");
        }
        if (has(lines, "(?i)#\\s*(NUMBER ALTERNATIVES|ALTERNATIVE NAME).*")) {
            return Optional.of(PREFLIB);
        }
        // ABIF may begin with JSON too, but no line of JSON looks like this.
        if (has(lines, "(=.*:|[0-9][0-9.]*\\s*[:*]).*")) {
            return Optional.of(ABIF);
        }
        return first.startsWith("{") ? Optional.of(VOTE_FILE) : Optional.empty();
    }

    private static boolean has(List<String> lines, String pattern) {
        return lines.stream().anyMatch(Pattern.compile(pattern).asMatchPredicate());
    }

    private static FileFormat ofName(String name) {
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "blt" -> BLT;
            case "abif" -> ABIF;
            case "soc", "soi", "toc", "toi", "cat" -> PREFLIB;
            default -> VOTE_FILE;
        };
    }
}
