package com.rechain.dao.user.shared.text;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.text.WrittenText;
import java.util.Arrays;
import java.util.Collections;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A substring search in names, which ignores case and accents.
 *
 * @param part the search text; not empty
 */
public record NameSearch(String part) {
    private static final int MAX_LENGTH = 100;

    // MySQL and MariaDB both have this collation. Handles are stored in ASCII, so they are
    // converted first. LIKE is used because LOCATE compares a fixed number of bytes, and would miss
    // accented letters.
    private static final String CONTAINS =
            "CONVERT(%s USING utf8mb4) COLLATE utf8mb4_unicode_520_ci LIKE ? ESCAPE '!'";
    private static final Pattern WILDCARD = Pattern.compile("[!%_]");

    /**
     * Parses the query parameter {@code q}; null if it is absent or blank.
     *
     * @throws ProblemException {@code malformed-request} if it is too long
     */
    public static @Nullable NameSearch of(@Nullable String q) {
        String part = q == null ? "" : WrittenText.cleanLine(q);
        if (part.codePointCount(0, part.length()) > MAX_LENGTH) {
            String expected = "must have at most %d characters".formatted(MAX_LENGTH);
            throw new ProblemException(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("q " + expected + ".")
                            .because("q", "length", expected));
        }
        return part.isEmpty() ? null : new NameSearch(part);
    }

    /** An SQL {@code AND} clause: one of {@code columns} must contain the search text. */
    public Sql condition(String... columns) {
        String either =
                Arrays.stream(columns)
                        .map(CONTAINS::formatted)
                        .collect(Collectors.joining(" OR ", " AND (", ")"));
        String pattern = "%" + WILDCARD.matcher(part).replaceAll("!$0") + "%";
        Sql condition = Sql.of(either);
        Collections.nCopies(columns.length, pattern).forEach(condition::with);
        return condition;
    }
}
