package com.rechain.dao.backup.storage;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Writes an object of unknown length to S3, in parts that fit into memory. An object that fits into
 * one part is sent at once.
 */
final class MultipartUpload extends PendingFile {
    // 55 MiB: S3's 10,000 parts then hold over 500 GB. Cloudflare R2 needs equal sizes.
    static final int PART_SIZE = 55 << 20;

    private final S3Client s3;
    private final String bucket;
    private final String key;
    private final int partSize;
    private final List<CompletedPart> parts = new ArrayList<>();
    private byte[] buffer = new byte[64 << 10];
    private int bufferedBytes;
    private @Nullable String uploadId;

    MultipartUpload(S3Client s3, String bucket, String key, int partSize) {
        this.s3 = s3;
        this.bucket = bucket;
        this.key = key;
        this.partSize = partSize;
    }

    @Override
    public void write(byte[] bytes, int offset, int count) {
        int written = 0;
        while (written < count) {
            if (bufferedBytes == partSize) {
                sendPart();
            }
            int bytesToCopy = Math.min(count - written, partSize - bufferedBytes);
            if (bufferedBytes + bytesToCopy > buffer.length) {
                int larger =
                        Math.max(
                                bufferedBytes + bytesToCopy, Math.min(2 * buffer.length, partSize));
                buffer = Arrays.copyOf(buffer, larger);
            }
            System.arraycopy(bytes, offset + written, buffer, bufferedBytes, bytesToCopy);
            bufferedBytes += bytesToCopy;
            written += bytesToCopy;
        }
    }

    @Override
    public void complete() {
        if (uploadId == null) {
            s3.putObject(put -> put.bucket(bucket).key(key).contentMD5(md5()), content());
            return;
        }
        sendPart();
        String id = uploadId;
        s3.completeMultipartUpload(upload ->
                upload.bucket(bucket)
                        .key(key)
                        .uploadId(id)
                        .multipartUpload(all -> all.parts(parts)));
        uploadId = null;
    }

    @Override
    public void close() {
        if (uploadId != null) {
            String id = uploadId;
            uploadId = null;
            s3.abortMultipartUpload(upload -> upload.bucket(bucket).key(key).uploadId(id));
        }
    }

    private void sendPart() {
        if (uploadId == null) {
            uploadId =
                    s3.createMultipartUpload(upload -> upload.bucket(bucket).key(key)).uploadId();
        }
        String id = uploadId;
        int number = parts.size() + 1;
        String tag =
                s3.uploadPart(
                                part ->
                                        part.bucket(bucket)
                                                .key(key)
                                                .uploadId(id)
                                                .partNumber(number)
                                                .contentMD5(md5()),
                                content())
                        .eTag();
        parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        bufferedBytes = 0;
    }

    /** Wraps the buffered bytes as a request body, without copying them. */
    private RequestBody content() {
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(buffer, 0, bufferedBytes),
                bufferedBytes,
                "application/octet-stream");
    }

    /** A bucket with Object Lock requires a checksum, and all S3 vendors support MD5. */
    private String md5() {
        return Md5Utils.md5AsBase64(
                bufferedBytes == buffer.length ? buffer : Arrays.copyOf(buffer, bufferedBytes));
    }
}
