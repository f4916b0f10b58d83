package com.rechain.dao.perf.bench.result;

import com.rechain.dao.perf.cli.JsonFile;
import com.rechain.dao.perf.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes results into a folder as JSON and Markdown, and reads them. */
public final class ResultFile {
    static final String NAME = "results.json";
    private static final String PAGE = "results.md";

    private ResultFile() {}

    public static void write(Path folder, BenchReport result) throws IOException {
        JsonFile.write(folder.resolve(NAME), result);
        Files.writeString(folder.resolve(PAGE), MarkdownPage.of(result));
    }

    /**
     * Reads the results in a folder, or in a file.
     *
     * @throws UsageException when they are missing or incomplete
     */
    public static BenchReport read(Path folderOrFile) {
        Path file = Files.isDirectory(folderOrFile) ? folderOrFile.resolve(NAME) : folderOrFile;
        if (!Files.isReadable(file)) {
            throw new UsageException("There are no benchmark results at " + folderOrFile + ".");
        }
        BenchReport result =
                JsonFile.readComplete(
                        file, BenchReport.class, "is incomplete or not a benchmark result");
        if (result.format() != BenchReport.FORMAT) {
            throw new UsageException(
                    "%s has format %d, but only format %d can be read."
                            .formatted(file, result.format(), BenchReport.FORMAT));
        }
        return result;
    }
}
