package com.rechain.dao.media.processing.picture.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.media.processing.picture.EncodedPicture;
import com.rechain.dao.media.processing.picture.PictureOutcome;
import com.rechain.dao.media.processing.picture.PictureRefusal;
import com.rechain.dao.media.processing.picture.TestPictures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the service's side with real processes. */
class DecoderPoolIT {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final DecoderSettings SETTINGS = new DecoderSettings(1, LONG, LONG, 768, true);

    /** Servers of other tests, and processes of a service that runs in this JVM. */
    private final Set<ProcessHandle> others =
            ProcessHandle.current().children().collect(Collectors.toSet());

    @TempDir Path folder;

    @ParameterizedTest(name = "with libvips if it is installed: {0}")
    @ValueSource(booleans = {true, false})
    void onePictureAfterTheOtherIsEncodedByTheSameProcess(boolean hasVips) throws IOException {
        try (DecoderPool pool = new DecoderPool(new DecoderSettings(1, LONG, LONG, 768, hasVips))) {
            String library = pool.start();
            List<Long> started = workers();

            PictureOutcome jpeg = pool.encode(file(TestPictures.jpeg(900, 600)));
            PictureOutcome damaged = pool.encode(file(TestPictures.pngThatClaims(9, 9)));
            PictureOutcome webp = pool.encode(file(TestPictures.webp(90, 60)));

            assertThat(library).startsWith(hasVips ? "" : "ImageIO");
            assertThat(jpeg)
                    .isInstanceOfSatisfying(
                            EncodedPicture.class,
                            picture -> assertThat(picture.variants()).hasSize(6));
            assertThat(damaged).isEqualTo(PictureRefusal.DAMAGED);
            assertThat(webp).isInstanceOf(EncodedPicture.class);
            assertThat(workers()).isEqualTo(started).hasSize(1);
        }
        awaitNoWorkers();
    }

    @Test
    void onlyTheAllowedProcessStaysAfterTwoStartsAndIsReplacedIfItIsLost() throws IOException {
        try (DecoderPool pool = new DecoderPool(SETTINGS)) {
            Parallel.run(pool::start, pool::start);
            await().atMost(LONG).until(() -> workers().size() == 1);
            long lost = workers().getFirst();
            // The pool may notice the loss before or during the next picture.
            ProcessHandle.of(lost).orElseThrow().destroyForcibly();

            PictureOutcome outcome = pool.encode(file(TestPictures.jpeg(90, 60)));

            assertThat(outcome).isInstanceOf(EncodedPicture.class);
            assertThat(pool.lost()).isOne();
            assertThat(workers()).hasSize(1).doesNotContain(lost);
        }
        awaitNoWorkers();
    }

    @Test
    void aPictureThatTakesTooLongIsStopped() throws IOException {
        DecoderSettings hasty = new DecoderSettings(1, Duration.ofMillis(1), LONG, 768, true);
        try (DecoderPool pool = new DecoderPool(hasty)) {
            PictureOutcome outcome = pool.encode(file(TestPictures.greyPng(5000, 5000)));

            assertThat(outcome).isEqualTo(PictureRefusal.TOO_SLOW);
            awaitNoWorkers();
        }
    }

    @Test
    void aPictureThatNeedsTooMuchMemoryIsRefused() throws IOException {
        DecoderSettings small = new DecoderSettings(1, LONG, LONG, 100, false);
        try (DecoderPool pool = new DecoderPool(small)) {
            PictureOutcome large = pool.encode(file(TestPictures.transparentPng(4000, 4000)));
            PictureOutcome next = pool.encode(file(TestPictures.png(60, 60)));

            assertThat(large).isEqualTo(PictureRefusal.DAMAGED);
            assertThat(next).isInstanceOf(EncodedPicture.class);
        }
        awaitNoWorkers();
    }

    @Test
    void picturesAreTurnedAwayWhenAllProcessesAreBusy() throws Exception {
        DecoderSettings impatient = new DecoderSettings(0, LONG, Duration.ofMillis(1), 768, true);
        try (DecoderPool pool = new DecoderPool(impatient)) {
            PictureOutcome outcome = pool.encode(file(TestPictures.jpeg(90, 60)));

            assertThat(outcome).isEqualTo(PictureRefusal.BUSY);
        }
    }

    @Test
    void thereAreNeverMoreProcessesThanAllowed() throws Exception {
        Path picture = file(TestPictures.jpeg(90, 60));
        DecoderSettings two = new DecoderSettings(2, LONG, LONG, 768, true);
        try (DecoderPool pool = new DecoderPool(two);
                ExecutorService people = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<PictureOutcome>> outcomes =
                    Stream.generate(() -> people.submit(() -> pool.encode(picture)))
                            .limit(8)
                            .toList();

            for (Future<PictureOutcome> outcome : outcomes) {
                assertThat(outcome.get()).isInstanceOf(EncodedPicture.class);
            }
            assertThat(workers()).hasSizeBetween(1, 2);
        }
        awaitNoWorkers();
    }

    @Test
    void aDocumentIsNoPicture() throws IOException {
        try (DecoderPool pool = new DecoderPool(SETTINGS)) {
            PictureOutcome outcome = pool.encode(file(TestPictures.ascii("%PDF-1.7 and so on")));

            assertThat(outcome).isEqualTo(PictureRefusal.NOT_SUPPORTED);
            awaitNoWorkers();
        }
    }

    private Path file(byte[] content) throws IOException {
        return Files.write(Files.createTempFile(folder, "received", ""), content);
    }

    private List<Long> workers() {
        return ProcessHandle.current()
                .children()
                .filter(child -> !others.contains(child) && child.isAlive())
                .map(ProcessHandle::pid)
                .toList();
    }

    private void awaitNoWorkers() {
        await().atMost(LONG).until(() -> workers().isEmpty());
    }
}
