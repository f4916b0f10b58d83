package com.rechain.dao.tally;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tests that docs/formats/trust.md names for the security promises exist. */
class SecurityTablesTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern LAST_CELL = Pattern.compile("(?m)^[|].*[|] (`[^|]*`) [|]$");

    @Test
    void everyNamedTestExists() throws IOException {
        List<String> names =
                LAST_CELL
                        .matcher(Files.readString(ROOT.resolve("docs/formats/trust.md")))
                        .results()
                        .flatMap(cell -> Stream.of(cell.group(1).replace("`", "").split(", ")))
                        .toList();
        Map<String, Path> classes = new HashMap<>();
        for (String module :
                List.of(
                        "tally/counting",
                        "tally/proofs",
                        "tally/chain",
                        "tally/verifier",
                        "user-service",
                        "voting-service",
                        "backup")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module + "/src/test/java"))) {
                files.forEach(file ->
                        classes.put(file.getFileName().toString().replace(".java", ""), file));
            }
        }

        assertThat(names)
                .hasSizeGreaterThan(30)
                .allSatisfy(name -> {
                    String[] parts = name.split("[.]", -1);
                    Path file =
                            classes.getOrDefault(
                                    parts[0], ROOT.resolve("contracts/hostile/" + name + ".zip"));
                    assertThat(file).exists();
                    if (parts.length > 1) {
                        assertThat(file).content().contains("void " + parts[1] + "(");
                    }
                });
    }
}
