package com.rechain.dao.media.storage.store;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/** Stores files in a bucket of S3 or an S3-compatible storage. */
public final class S3Store implements FileStore, AutoCloseable {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(2);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(30);
    private static final int INSUFFICIENT_STORAGE = 507;

    private final S3Client client;
    private final String bucket;
    private final String prefix;

    public S3Store(S3Settings settings) {
        client = client(settings);
        bucket = settings.bucket();
        prefix = settings.prefix();
    }

    private static S3Client client(S3Settings settings) {
        S3ClientBuilder builder =
                S3Client.builder()
                        .region(Region.of(settings.region()))
                        .forcePathStyle(settings.isPathStyle())
                        // S3-compatible storages don't support the newer checksums.
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                        .overrideConfiguration(calls -> calls.apiCallTimeout(CALL_LIMIT))
                        .httpClientBuilder(
                                UrlConnectionHttpClient.builder()
                                        .connectionTimeout(CONNECT_LIMIT)
                                        .socketTimeout(ANSWER_LIMIT));
        settings.endpoint().ifPresent(builder::endpointOverride);
        settings.keys()
                .map(keys -> AwsBasicCredentials.create(keys.access(), keys.secret()))
                .map(StaticCredentialsProvider::create)
                .ifPresent(builder::credentialsProvider);
        return builder.build();
    }

    @Override
    public void put(String name, Path content) {
        try {
            put(name, RequestBody.fromFile(content), Md5Utils.md5AsBase64(content.toFile()));
        } catch (IOException e) {
            throw new StoreException("Failed to store " + name, false, e);
        }
    }

    @Override
    public void put(String name, byte[] content) {
        put(name, RequestBody.fromBytes(content), Md5Utils.md5AsBase64(content));
    }

    @Override
    public Optional<StoredFile> read(String name) {
        String key = key(name);
        return call(
                "read " + name,
                () -> {
                    try {
                        ResponseInputStream<GetObjectResponse> content =
                                client.getObject(object -> object.bucket(bucket).key(key));
                        long length = content.response().contentLength();
                        return Optional.of(new StoredFile(length, content));
                    } catch (NoSuchKeyException e) {
                        return Optional.empty();
                    }
                });
    }

    @Override
    public boolean exists(String name) {
        String key = key(name);
        return call(
                "look for " + name,
                () -> {
                    try {
                        client.headObject(object -> object.bucket(bucket).key(key));
                        return true;
                    } catch (NoSuchKeyException e) {
                        return false;
                    }
                });
    }

    @Override
    public void delete(String name) {
        String key = key(name);
        call("delete " + name, () -> client.deleteObject(object -> object.bucket(bucket).key(key)));
    }

    @Override
    public Stream<Entry> list(String folder) {
        String start = key(folder) + "/";
        return call(
                "list " + folder,
                () ->
                        client
                                .listObjectsV2Paginator(
                                        objects -> objects.bucket(bucket).prefix(start))
                                .contents()
                                .stream()
                                .map(object ->
                                        new Entry(
                                                object.key().substring(prefix.length()),
                                                object.size()))
                                // Fetches all pages now, so that failures become a StoreException.
                                .toList()
                                .stream());
    }

    @Override
    public void close() {
        client.close();
    }

    /** A bucket with Object Lock needs a checksum, and all vendors support MD5. */
    private void put(String name, RequestBody content, String md5) {
        String key = key(name);
        call(
                "store " + name,
                () ->
                        client.putObject(
                                object -> object.bucket(bucket).key(key).contentMD5(md5), content));
    }

    private String key(String name) {
        return prefix + StoredName.checked(name);
    }

    private static <T> T call(String action, Supplier<T> call) {
        try {
            return call.get();
        } catch (SdkException e) {
            boolean isFull =
                    e instanceof S3Exception answer && answer.statusCode() == INSUFFICIENT_STORAGE;
            throw new StoreException("Failed to " + action, isFull, e);
        }
    }
}
