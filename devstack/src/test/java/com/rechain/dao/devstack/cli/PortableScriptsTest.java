package com.rechain.dao.devstack.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code ./dao} and the files that it reads use nothing that macOS lacks or does differently. */
class PortableScriptsTest {
    private static final Pattern NOT_PORTABLE =
            Pattern.compile(
                    String.join(
                            "|",
                            // The seq of BSD counts down from 2 to 1, that of GNU prints nothing.
                            "(?<![\\w.-])(setsid|timeout|nproc|ldconfig|flock|seq|tac|realpath|stdbuf"
                                    + "|sha256sum|md5sum|mapfile|readarray|declare|gensub|strftime)\\b",
                            "\\b(sed -\\w*[irz]|date( -u)? -d|readlink -f|stat -c|xargs( -0)? -r)\\b",
                            "\\b(grep -\\w*P|sort -V|head -n -|echo -[en])",
                            "\\b(sed|date|grep|sort|cp|mv|rm|mktemp|head|tail|cut|xargs) --[a-z]",
                            " -(printf|quit|regextype|executable)\\b",
                            "\\[\\[ |<<<| <\\(|&>|\\$\\{\\w+(,,|\\^\\^|//)",
                            // Allowed after a test that the file is there.
                            "^(?!.*-r /proc/).*/proc/"));

    static Stream<Path> scripts() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("shell"))) {
            return Stream.concat(Stream.of(Path.of("../dao")), files.toList().stream());
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void aScriptNeedsNeitherLinuxNorGnuNorBash(Path script) throws IOException {
        assertThat(Files.readAllLines(script))
                .filteredOn(line -> !line.strip().startsWith("#"))
                .filteredOn(NOT_PORTABLE.asPredicate())
                .isEmpty();
    }

    @Test
    void theUsualMistakesAreFound() {
        assertThat(
                        List.of(
                                "sed -i s/a/b/ file",
                                "ends=$(date -u -d '+1 hour')",
                                "timeout 5 curl",
                                "find . -printf '%P'",
                                "for _ in $(seq 2 1); do",
                                "cat /proc/meminfo",
                                "if [[ $a ]]; then"))
                .allMatch(NOT_PORTABLE.asPredicate());
    }
}
