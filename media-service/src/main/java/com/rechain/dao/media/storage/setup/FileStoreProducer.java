package com.rechain.dao.media.storage.setup;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.media.storage.store.FileStore;
import com.rechain.dao.media.storage.store.FolderStore;
import com.rechain.dao.media.storage.store.S3Settings;
import com.rechain.dao.media.storage.store.S3Settings.Keys;
import com.rechain.dao.media.storage.store.S3Store;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.net.URI;
import java.nio.file.Path;
import org.jboss.logging.Logger;

/** Opens the storage that the configuration names. */
@ApplicationScoped
public class FileStoreProducer {
    private static final Logger LOG = Logger.getLogger(FileStoreProducer.class);

    private final MediaConfig config;

    FileStoreProducer(MediaConfig config) {
        this.config = config;
    }

    @Produces
    @Singleton
    FileStore store() {
        return switch (config.store()) {
            case FOLDER -> new FolderStore(folder());
            case S3 -> new S3Store(settings(config.s3()));
        };
    }

    void close(@Disposes FileStore store) {
        if (store instanceof S3Store bucket) {
            bucket.close();
        }
    }

    private Path folder() {
        return config.folder().map(Path::of).orElseGet(FileStoreProducer::temporaryFolder);
    }

    private static Path temporaryFolder() {
        Path folder = Path.of(System.getProperty("java.io.tmpdir"), "rechain-dao-files");
        LOG.warnf("dao.media.folder is not set: files are stored in %s, and may be lost", folder);
        return folder;
    }

    static S3Settings settings(MediaConfig.S3 s3) {
        return new S3Settings(
                s3.bucket()
                        .orElseThrow(() ->
                                new IllegalStateException(
                                        "dao.media.s3.bucket (DAO_MEDIA_S3_BUCKET) is not set")),
                s3.prefix().orElse(""),
                s3.region(),
                s3.endpoint().map(URI::create),
                s3.pathStyle(),
                s3.accessKey()
                        .flatMap(access -> s3.secretKey().map(secret -> new Keys(access, secret))));
    }
}
