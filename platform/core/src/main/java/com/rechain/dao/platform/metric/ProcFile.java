package com.rechain.dao.platform.metric;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A small text file of the kernel. It counts as empty if it is missing or not readable. */
record ProcFile(Path path) {
    private static final Pattern GAP = Pattern.compile("[\\s:]+");

    boolean isReadable() {
        return Files.isReadable(path);
    }

    /** Its lines, each split at spaces and colons. */
    List<String[]> rows() {
        try (Stream<String> lines = Files.lines(path)) {
            return lines.map(line -> GAP.split(line.strip())).toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    /** The number after {@code name}, or NaN if there is none. */
    double value(String name) {
        return rows().stream()
                .filter(row -> row.length > 1 && row[0].equals(name))
                .mapToDouble(row -> Double.parseDouble(row[1]))
                .findFirst()
                .orElse(Double.NaN);
    }
}
