package com.rechain.dao.perf.peer;

import com.rechain.dao.services.ServiceName;
import java.nio.file.Files;
import java.nio.file.Path;

/** A checkout of the last release with its services built, as a peer of today's. */
public final class ReleasedBuild {
    /** The commit of the release. */
    public static final String COMMIT = "18f8414d";

    private static final String FOLDER = "DAO_PERF_RELEASED";

    private ReleasedBuild() {}

    /**
     * The folder of the checkout.
     *
     * @throws MissingToolException when there is none, or it is not built
     */
    public static Path require() throws MissingToolException {
        String folder = System.getenv(FOLDER);
        if (folder == null || Files.notExists(ServiceName.GATEWAY.jar(Path.of(folder)))) {
            throw new MissingToolException(
                    "%s names no built release (check out %s in another folder, and run ./dao up and ./dao down there)"
                            .formatted(FOLDER, COMMIT));
        }
        return Path.of(folder).toAbsolutePath();
    }
}
