package com.rechain.dao.media.storage.store;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.rechain.dao.media.storage.store.S3Settings.Keys;
import java.net.URI;
import java.util.Optional;
import java.util.Properties;
import org.gaul.s3proxy.BlobStores;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.blobstore.BlobStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs against S3Proxy, a server with the interface of S3. */
class S3StoreIT extends FileStoreTest {
    private static S3Proxy server;
    private static S3Store store;

    @BeforeAll
    static void start() throws Exception {
        BlobStore blobs = BlobStores.create("transient-nio2", new Properties());
        server =
                S3Proxy.builder()
                        .blobStore(blobs)
                        .awsAuthentication(AuthenticationType.AWS_V2_OR_V4, "access", "secret")
                        .endpoint(URI.create("http://127.0.0.1:0"))
                        .build();
        server.start();
        blobs.createContainer("files");
        store = new S3Store(settings("files", "secret"));
    }

    @AfterAll
    static void stop() throws Exception {
        store.close();
        server.stop();
    }

    @Override
    FileStore store() {
        return store;
    }

    @Test
    void aWrongKeyIsAFailureAndNotAMissingFile() {
        try (S3Store stranger = new S3Store(settings("files", "wrong"))) {
            assertThatExceptionOfType(StoreException.class)
                    .isThrownBy(() -> stranger.read("file"))
                    .matches(failure -> !failure.full());
        }
    }

    @Test
    void aMissingBucketIsAFailureAndNotAMissingFile() {
        try (S3Store other = new S3Store(settings("missing", "secret"))) {
            assertThatExceptionOfType(StoreException.class).isThrownBy(() -> other.read("file"));
            assertThatExceptionOfType(StoreException.class)
                    .isThrownBy(() -> other.list("folder").close());
        }
    }

    private static S3Settings settings(String bucket, String secret) {
        return new S3Settings(
                bucket,
                "media/",
                "us-east-1",
                Optional.of(URI.create("http://127.0.0.1:" + server.getPort())),
                true,
                Optional.of(new Keys("access", secret)));
    }
}
