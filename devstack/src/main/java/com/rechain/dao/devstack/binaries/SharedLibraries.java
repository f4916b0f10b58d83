package com.rechain.dao.devstack.binaries;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Checks that the system has the libraries that a program needs, and names the missing ones. */
final class SharedLibraries {

    private SharedLibraries() {}

    static Optional<String> unsupportedReason(Path program) {
        String missing = String.join(" and ", missing(lddOutput(program)));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The embedded servers need %s, which is not installed.".formatted(missing));
    }

    /** The libraries that the output of {@code ldd} marks as {@code not found}. */
    static List<String> missing(String listing) {
        return listing.lines()
                .filter(line -> line.contains("not found"))
                .map(line -> line.strip().split(" ", 2)[0])
                .distinct()
                .toList();
    }

    private static String lddOutput(Path program) {
        try {
            Process ldd =
                    new ProcessBuilder("ldd", program.toString()).redirectErrorStream(true).start();
            return new String(ldd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException _) {
            // Without ldd, the program itself reports the missing libraries.
            return "";
        }
    }
}
