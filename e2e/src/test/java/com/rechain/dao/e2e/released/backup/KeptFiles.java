package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.released.ProjectFiles;
import com.rechain.dao.e2e.released.Release;
import java.util.List;
import java.util.stream.Stream;

/** The receipts, codes and recovery sheets that people held when a release wrote its backup. */
record KeptFiles(RestoredPlatform platform, String folder) {

    /** The paths of copies of the files whose names have this prefix. Fails if there are none. */
    List<String> copies(String prefix) {
        List<String> copies =
                Release.of(platform.backup().toString()).files(folder).stream()
                        .filter(file -> file.getFileName().toString().startsWith(prefix))
                        .map(file ->
                                platform.save(
                                        file.toString().replace('/', '_'), ProjectFiles.text(file)))
                        .toList();
        assertThat(copies).as("%s in %s", prefix, folder).isNotEmpty();
        return copies;
    }

    String text(String name) {
        return ProjectFiles.text(
                Release.of(platform.backup().toString()).folder().resolve(folder, name));
    }

    /** The verifier's options that require every receipt to be counted. */
    String[] receiptOptions() {
        return copies("receipt-").stream()
                .flatMap(file -> Stream.of("--receipt", file))
                .toArray(String[]::new);
    }
}
