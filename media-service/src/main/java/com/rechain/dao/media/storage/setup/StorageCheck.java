package com.rechain.dao.media.storage.setup;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.platform.runtime.production.ProductionCheck;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Checks in production that a durable, shared storage is configured. */
@ApplicationScoped
public class StorageCheck implements ProductionCheck {
    private final MediaConfig config;

    StorageCheck(MediaConfig config) {
        this.config = config;
    }

    @Override
    public List<Finding> findings() {
        return switch (config.store()) {
            case FOLDER ->
                    config.folder().isPresent()
                            ? List.of()
                            : List.of(
                                    Finding.stop(
                                            "dao.media.folder (DAO_MEDIA_FOLDER) is not set: files would be lost. Name a folder that all instances share, or set dao.media.store (DAO_MEDIA_STORE) to s3"));
            case S3 ->
                    config.s3().bucket().isPresent()
                            ? List.of()
                            : List.of(
                                    Finding.stop(
                                            "dao.media.s3.bucket (DAO_MEDIA_S3_BUCKET) is not set"));
        };
    }
}
