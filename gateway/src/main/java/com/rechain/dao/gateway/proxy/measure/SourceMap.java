package com.rechain.dao.gateway.proxy.measure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.gateway.PackedFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * Maps a position in a bundled script to the line in our sources (ECMA-426). The module {@code web}
 * packs one for each script.
 */
record SourceMap(JsonNode map) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DIGITS =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    private static final int BITS = 5;
    private static final int CONTINUATION_BIT = 1 << BITS;

    /** The numbers of a segment: column, source, line in the source, column in the source. */
    private static final int FIELDS = 4;

    /** The map of the script {@code file}; empty if this version of the app has no such file. */
    static Optional<SourceMap> of(String file) {
        try {
            byte[] map = PackedFiles.find("source-maps/" + file + ".map");
            return map == null ? Optional.empty() : Optional.of(new SourceMap(JSON.readTree(map)));
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the source map of " + file, e);
        }
    }

    /** Maps a 1-based position to its source, such as {@code src/pages/home/home.tsx:42}. */
    Optional<String> find(int line, int column) {
        String[] lines = map.path("mappings").asText().split(";", -1);
        if (line < 1 || line > lines.length) {
            return Optional.empty();
        }
        int[] position = new int[FIELDS];
        Optional<String> source = Optional.empty();
        for (int i = 0; i < line; i++) {
            // Only the generated column resets on each line; the other fields carry over.
            position[0] = 0;
            source = Optional.empty();
            for (String segment : lines[i].split(",", -1)) {
                boolean hasSource = applySegment(position, segment) >= FIELDS;
                if (i == line - 1 && position[0] >= column) {
                    return source;
                }
                source = hasSource ? Optional.of(name(position)) : Optional.empty();
            }
        }
        return source;
    }

    private String name(int[] position) {
        String source = map.path("sources").path(position[1]).asText();
        return source.replaceFirst("^(\\.\\./)+", "") + ":" + (position[2] + 1);
    }

    /** Adds the VLQ deltas in {@code segment} to {@code position}; returns their number. */
    private static int applySegment(int[] position, String segment) {
        int field = 0;
        int number = 0;
        int shift = 0;
        for (int i = 0; i < segment.length(); i++) {
            int digit = DIGITS.indexOf(segment.charAt(i));
            number |= (digit & (CONTINUATION_BIT - 1)) << shift;
            shift += BITS;
            if ((digit & CONTINUATION_BIT) == 0) {
                if (field < FIELDS) {
                    // The lowest bit is the sign.
                    position[field] += (number & 1) == 0 ? number >> 1 : -(number >> 1);
                }
                field++;
                number = 0;
                shift = 0;
            }
        }
        return field;
    }
}
