package com.rechain.dao.backup;

import com.rechain.dao.backup.archive.ArchiveReader;
import com.rechain.dao.backup.storage.Storage;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code restore} command: restores a backup to the stopped platform. */
@Command(name = "restore", description = "Restores a backup to the stopped platform.")
final class RestoreCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the call
    private CommandSpec spec;

    @Parameters(
            paramLabel = "<place>",
            description = "A file, or an address such as s3://bucket/backups/monday.zip.")
    @SuppressWarnings("NullAway.Init")
    private String place;

    @Option(names = "--replace", description = "Deletes the data that are there.")
    private boolean replace;

    @Override
    public Integer call() {
        Settings settings = new Settings(System.getenv());
        try (BackupLocation source = BackupLocation.of(place, settings.backups(), Instant.now());
                Storage files = settings.files();
                PlatformRestore restore = new PlatformRestore(settings, files)) {
            ArchiveReader backup = new ArchiveReader(() -> open(source));
            spec.commandLine().getOut().println("Restored " + restore.run(backup, replace));
        }
        return 0;
    }

    private InputStream open(BackupLocation source) throws IOException {
        return new BufferedInputStream(
                source.storage()
                        .read(source.name())
                        .orElseThrow(() -> new BackupException("There is no backup " + place)),
                1 << 16);
    }
}
