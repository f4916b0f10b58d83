package com.rechain.dao.perf.bench.suite.upload;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.workload.Photographs;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * Uploads one kind of picture to a space, as a distinct file each time. Members take turns, because
 * each has an upload quota.
 */
final class PictureUploads {
    private static final int PICTURES = 3;
    private static final String TYPE = "image/jpeg";

    /** The service may refuse an upload briefly; the web app then retries too. */
    private static final int ATTEMPTS = 10;

    private final String path;
    private final List<SignedIn> members;
    private final List<byte[]> pictures;
    private final AtomicLong nextNumber = new AtomicLong();

    /**
     * @param draw makes a picture from a seed
     */
    PictureUploads(UUID spaceId, List<SignedIn> members, LongFunction<byte[]> draw) {
        path = "/api/v1/uploads?name=photograph&spaceId=" + spaceId;
        this.members = List.copyOf(members);
        pictures = LongStream.range(0, PICTURES).mapToObj(draw).toList();
    }

    byte[] file() {
        return file(nextNumber.getAndIncrement());
    }

    /**
     * The request that uploads the next file.
     *
     * @param ignored the request's number within its load
     */
    PlannedRequest next(long ignored) {
        long number = nextNumber.getAndIncrement();
        return PlannedRequest.upload(path, member(number).accessToken(), TYPE, file(number));
    }

    /** Uploads the next file and waits for the answer. */
    void send() {
        long number = nextNumber.getAndIncrement();
        member(number)
                .api()
                .withAttempts(ATTEMPTS)
                .with("Content-Type", TYPE)
                .post(path, file(number))
                .orFail();
    }

    private SignedIn member(long number) {
        return members.get((int) (number % members.size()));
    }

    private byte[] file(long number) {
        return Photographs.numbered(pictures.get((int) (number % PICTURES)), number);
    }
}
