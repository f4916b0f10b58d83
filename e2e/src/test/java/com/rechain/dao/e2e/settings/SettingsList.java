package com.rechain.dao.e2e.settings;

import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads a list in {@code src/test/resources/settings}: a name on each line, and a text. */
final class SettingsList {
    static final String FOLDER = "e2e/src/test/resources/settings/";

    private SettingsList() {}

    static Map<String, String> read(String file) {
        return lines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(SettingsList::entry)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Map.Entry<String, String> entry(String line) {
        String[] parts = line.strip().split("\\s+", 2);
        if (parts.length < 2) {
            throw new IllegalStateException(parts[0] + " has no reason in " + FOLDER);
        }
        return Map.entry(parts[0], parts[1]);
    }

    private static List<String> lines(String file) {
        try {
            return Files.readAllLines(DaoRoot.path().resolve(FOLDER + file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
