package com.rechain.dao.backup;

import com.rechain.dao.backup.storage.PendingFile;
import com.rechain.dao.backup.storage.Storage;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code backup} command: writes a backup to a file, a folder or an S3 bucket. */
@Command(name = "backup", description = "Backs up the platform, which may be in use.")
final class BackupCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the call
    private CommandSpec spec;

    @Parameters(
            paramLabel = "<place>",
            description = "A file, a folder, or an address such as s3://bucket/backups/.")
    @SuppressWarnings("NullAway.Init")
    private String place;

    @Option(names = "--no-files", description = "Leaves out the uploaded files.")
    private boolean noFiles;

    @Option(
            names = "--keep",
            paramLabel = "<n>",
            description = "Deletes older backups in the same folder, and keeps so many.")
    private int keep;

    @Override
    public Integer call() throws SQLException, IOException {
        Settings settings = new Settings(System.getenv());
        Optional<Storage> files = noFiles ? Optional.empty() : Optional.of(settings.files());
        try (BackupLocation target = BackupLocation.of(place, settings.backups(), Instant.now())) {
            PlatformBackup backup = new PlatformBackup(settings, files);
            String summary;
            try (PendingFile file = target.storage().write(target.name())) {
                OutputStream out = new BufferedOutputStream(file, 1 << 16);
                summary = backup.write(out);
                out.flush();
                file.complete();
            }
            backup.recordSuccess();
            if (keep > 0) {
                target.deleteAllButNewest(keep);
            }
            spec.commandLine().getOut().println("Saved " + summary + ", in " + target.name());
        } finally {
            files.ifPresent(Storage::close);
        }
        return 0;
    }
}
