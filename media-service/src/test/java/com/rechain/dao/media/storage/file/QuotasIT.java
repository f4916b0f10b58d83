package com.rechain.dao.media.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.storage.sql.Primary;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Uploads to the same space wait for each other. */
@QuarkusTest
class QuotasIT {
    @Inject StorageQuotas quotas;
    @Inject Primary primary;

    @Test
    void uploadsAtTheSameTimeDoNotLockEachOtherOut()
            throws InterruptedException, ExecutionException {
        UUID space = UUID.randomUUID();
        UUID person = UUID.randomUUID();
        List<Callable<Boolean>> uploads =
                Collections.nCopies(
                        100,
                        () ->
                                primary.transact(connection ->
                                        quotas.tryCharge(connection, person, space, 1).isEmpty()
                                                && quotas.tryCharge(connection, person, null, 1)
                                                        .isEmpty()));

        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (Future<Boolean> upload : threads.invokeAll(uploads)) {
                assertThat(upload.get()).isTrue();
            }
        }
    }
}
