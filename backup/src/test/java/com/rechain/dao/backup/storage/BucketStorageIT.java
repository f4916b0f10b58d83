package com.rechain.dao.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import org.gaul.s3proxy.BlobStores;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.blobstore.BlobStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs against S3Proxy, a server with the interface of S3. */
class BucketStorageIT {
    private static S3Proxy server;
    private static Storage all;
    private static Storage backups;

    @BeforeAll
    static void start() throws Exception {
        BlobStore blobs = BlobStores.create("transient-nio2", new Properties());
        blobs.createContainer("dao");
        server =
                S3Proxy.builder()
                        .blobStore(blobs)
                        .awsAuthentication(AuthenticationType.AWS_V2_OR_V4, "access", "secret")
                        .endpoint(URI.create("http://127.0.0.1:0"))
                        .build();
        server.start();
        S3Access access =
                new S3Access(
                        Optional.of("us-east-1"),
                        Optional.of("http://127.0.0.1:" + server.getPort()),
                        true,
                        Optional.of("access"),
                        Optional.of("secret"));
        all = Storage.bucket(access, "dao", "");
        backups = Storage.bucket(access, "dao", "backups/");
    }

    @AfterAll
    static void stop() throws Exception {
        all.close();
        backups.close();
        server.stop();
    }

    @Test
    void anObjectOfManyPartsIsReadAsItWasWritten() throws IOException {
        byte[] content = new byte[MultipartUpload.PART_SIZE + 7];
        new Random(1).nextBytes(content);

        write(backups, "large.zip", content);

        try (InputStream read = backups.read("large.zip").orElseThrow()) {
            assertThat(read.readAllBytes()).isEqualTo(content);
        }
    }

    @Test
    void aPrefixIsAFolderOfItsOwn() throws IOException {
        write(backups, "monday.zip", new byte[] {1});
        write(all, "elsewhere/picture.webp", new byte[] {2});

        assertThat(names(backups)).contains("monday.zip").doesNotContain("elsewhere/picture.webp");
        assertThat(names(all)).contains("backups/monday.zip", "elsewhere/picture.webp");
        backups.delete("monday.zip");
        assertThat(backups.read("monday.zip")).isEmpty();
    }

    @Test
    void whatIsNotCompleteIsNotThere() throws IOException {
        try (PendingFile file = backups.write("unfinished.zip")) {
            file.write(new byte[MultipartUpload.PART_SIZE + 1]);
        }

        assertThat(backups.read("unfinished.zip")).isEmpty();
    }

    private static void write(Storage storage, String name, byte[] content) throws IOException {
        try (PendingFile file = storage.write(name)) {
            file.write(content, 0, content.length);
            file.complete();
        }
    }

    private static List<String> names(Storage storage) throws IOException {
        List<String> names = new ArrayList<>();
        storage.forEachName(names::add);
        return names;
    }
}
