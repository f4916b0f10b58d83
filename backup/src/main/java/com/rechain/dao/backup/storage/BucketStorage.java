package com.rechain.dao.backup.storage;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Stores files as the objects of an S3 bucket whose keys begin with a prefix. */
final class BucketStorage implements Storage {
    private final S3Client s3;
    private final String bucket;
    private final String prefix;
    private final int partSize;

    BucketStorage(S3Access access, String bucket, String prefix, int partSize) {
        this.s3 = client(access);
        this.bucket = bucket;
        this.prefix = prefix;
        this.partSize = partSize;
    }

    private static S3Client client(S3Access access) {
        S3ClientBuilder client =
                S3Client.builder()
                        .httpClientBuilder(UrlConnectionHttpClient.builder())
                        .forcePathStyle(access.pathStyle())
                        // Other vendors' S3 servers do not support the newer checksums.
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
        access.region().ifPresent(region -> client.region(Region.of(region)));
        access.endpoint().ifPresent(endpoint -> client.endpointOverride(URI.create(endpoint)));
        if (access.accessKey().isPresent() && access.secretKey().isPresent()) {
            client.credentialsProvider(
                    StaticCredentialsProvider.create(
                            AwsBasicCredentials.create(
                                    access.accessKey().get(), access.secretKey().get())));
        }
        return client.build();
    }

    @Override
    public void forEachName(NameAction action) throws IOException {
        for (S3Object object :
                s3.listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix)).contents()) {
            if (!object.key().endsWith("/")) {
                action.accept(object.key().substring(prefix.length()));
            }
        }
    }

    @Override
    public Optional<InputStream> read(String name) {
        try {
            return Optional.of(s3.getObject(get -> get.bucket(bucket).key(prefix + name)));
        } catch (NoSuchKeyException _) {
            return Optional.empty();
        }
    }

    @Override
    public PendingFile write(String name) {
        return new MultipartUpload(s3, bucket, prefix + name, partSize);
    }

    @Override
    public void delete(String name) {
        s3.deleteObject(delete -> delete.bucket(bucket).key(prefix + name));
    }

    @Override
    public void close() {
        s3.close();
    }
}
