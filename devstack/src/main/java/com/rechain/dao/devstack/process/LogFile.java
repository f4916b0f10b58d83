package com.rechain.dao.devstack.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The log of a child process, read from its end.
 *
 * @param startOffset the offset at which this run's output starts; earlier bytes are skipped
 */
public record LogFile(Path path, long startOffset) {
    private static final int QUOTED_LINES = 10;
    private static final int TAIL_BYTES = 64 * 1024;
    private static final Pattern STACK_FRAME = Pattern.compile("\\s+(at |\\.\\.\\. \\d+ more).*");

    public LogFile(Path path) {
        this(path, 0);
    }

    /** The last line that is neither blank nor part of a stack trace; empty if there is none. */
    public String lastLine() {
        List<String> lines = last(1, messages());
        return lines.isEmpty() ? "" : lines.getLast().strip();
    }

    /** The last lines that are not blank, oldest first. */
    public List<String> tail(int lines) {
        return last(lines, nonBlank());
    }

    /** For messages to users: the path and the last lines, without stack traces. */
    public String quote() {
        List<String> lines = last(QUOTED_LINES, messages());
        return lines.isEmpty()
                ? "Its log is empty: " + path
                : "The last lines of %s:%n    %s"
                        .formatted(path, String.join(System.lineSeparator() + "    ", lines));
    }

    private static List<String> last(int count, Stream<String> lines) {
        List<String> all = lines.toList();
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    private Stream<String> messages() {
        return nonBlank().filter(line -> !STACK_FRAME.matcher(line).matches());
    }

    private Stream<String> nonBlank() {
        return readTail().lines().filter(line -> !line.isBlank());
    }

    private String readTail() {
        if (!Files.exists(path)) {
            return "";
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            // A log that is shorter than before was replaced.
            long first = startOffset > file.length() ? 0 : startOffset;
            long start = Math.max(first, file.length() - TAIL_BYTES);
            byte[] bytes = new byte[(int) (file.length() - start)];
            file.seek(start);
            file.readFully(bytes);
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
