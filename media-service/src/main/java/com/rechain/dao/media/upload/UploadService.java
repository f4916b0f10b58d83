package com.rechain.dao.media.upload;

import com.rechain.dao.media.processing.format.FileCheck;
import com.rechain.dao.media.processing.format.FileVerdict;
import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import com.rechain.dao.media.processing.picture.EncodedPicture;
import com.rechain.dao.media.processing.picture.PictureRefusal;
import com.rechain.dao.media.processing.picture.pool.DecoderPool;
import com.rechain.dao.media.processing.virus.ScanResult;
import com.rechain.dao.media.processing.virus.VirusScanner;
import com.rechain.dao.media.storage.content.ContentDeletionQueue;
import com.rechain.dao.media.storage.content.ContentStore;
import com.rechain.dao.media.storage.file.AddFileOutcome;
import com.rechain.dao.media.storage.file.FileCatalogue;
import com.rechain.dao.media.storage.file.FileHash;
import com.rechain.dao.media.storage.file.FileState;
import com.rechain.dao.media.storage.file.MediaFile;
import com.rechain.dao.media.storage.store.StoreException;
import com.rechain.dao.media.upload.UploadOutcome.Present;
import com.rechain.dao.media.upload.UploadOutcome.Refused;
import com.rechain.dao.media.upload.UploadOutcome.Stored;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.Problem;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.file.Path;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Checks, encodes and stores received files. The cheap checks come first: nothing is decoded before
 * its type, its pixel count and the quotas have been checked.
 */
@ApplicationScoped
class UploadService {
    private static final Logger LOG = Logger.getLogger(UploadService.class);

    private final FileCatalogue files;
    private final ContentStore contents;
    private final ContentDeletionQueue discarded;
    private final DecoderPool encoder;
    private final VirusScanner scanner;
    private final Clock clock;

    UploadService(
            FileCatalogue files,
            ContentStore contents,
            ContentDeletionQueue discarded,
            DecoderPool encoder,
            VirusScanner scanner,
            Clock clock) {
        this.files = files;
        this.contents = contents;
        this.discarded = discarded;
        this.encoder = encoder;
        this.scanner = scanner;
        this.clock = clock;
    }

    /**
     * A complete file on the local disk.
     *
     * @param spaceId null for a profile picture
     * @param name the file name that the uploader sent
     */
    record ReceivedFile(
            UUID uploaderId, @Nullable UUID spaceId, String name, Path path, long length) {}

    /** Stores a file, unless it is refused. The caller must have authorized the upload. */
    UploadOutcome accept(ReceivedFile received) {
        return switch (FileCheck.check(received.path(), received.name())) {
            case FileVerdict.Refused(Flaw flaw) -> new Refused(UploadProblems.of(flaw));
            case FileVerdict.Accepted accepted
                    when received.spaceId() == null && !accepted.type().isPicture() ->
                    new Refused(UploadProblems.notAPicture());
            case FileVerdict.Accepted accepted -> accept(received, accepted);
        };
    }

    private UploadOutcome accept(ReceivedFile received, FileVerdict.Accepted accepted) {
        UUID spaceId = received.spaceId();
        String hash =
                FileHash.of(spaceId == null ? received.uploaderId() : spaceId, received.path());
        Optional<MediaFile> present = files.find(hash);
        if (present.isPresent()
                && (isRemovedOrHidden(present.get())
                        || files.renewRetention(hash, received.uploaderId()))) {
            return present(present.get());
        }
        Optional<Problem> refusal =
                files.checkQuotas(received.uploaderId(), spaceId, received.length())
                        .or(() -> scanForViruses(received));
        if (refusal.isPresent()) {
            return new Refused(refusal.get());
        }
        try {
            return accepted.type().isPicture()
                    ? encode(received, accepted, hash)
                    : store(received, accepted, new FileKey(hash, null), null);
        } catch (StoreException e) {
            LOG.warnf("Failed to store a file: %s", e);
            return new Refused(UploadProblems.of(e));
        }
    }

    private UploadOutcome encode(
            ReceivedFile received, FileVerdict.Accepted accepted, String hash) {
        return switch (encoder.encode(received.path())) {
            case PictureRefusal reason -> new Refused(UploadProblems.of(reason));
            case EncodedPicture picture ->
                    store(
                            received,
                            accepted,
                            new FileKey(
                                    hash,
                                    new FileKey.Picture(
                                            picture.width(), picture.height(), picture.colour())),
                            picture);
        };
    }

    /**
     * @param picture null for a document, which is stored as it is
     */
    private UploadOutcome store(
            ReceivedFile received,
            FileVerdict.Accepted accepted,
            FileKey key,
            @Nullable EncodedPicture picture) {
        MediaFile file =
                new MediaFile(
                        Ids.next(),
                        key,
                        received.spaceId(),
                        received.uploaderId(),
                        accepted.name(),
                        accepted.type().contentType(),
                        received.length(),
                        FileState.AVAILABLE,
                        clock.instant().truncatedTo(ChronoUnit.MICROS));
        discarded.beginWriting(file.id());
        if (picture == null) {
            contents.write(file.id(), received.path());
        } else {
            contents.write(file.id(), picture);
        }
        return switch (files.add(file, received.uploaderId())) {
            case AddFileOutcome.Added _ -> new Stored(file);
            case AddFileOutcome.Present(MediaFile other) -> present(other);
            case AddFileOutcome.Exceeded(Problem problem) -> new Refused(problem);
        };
    }

    private Optional<Problem> scanForViruses(ReceivedFile received) {
        return switch (scanner.scan(received.path())) {
            case ScanResult.Clean _ -> Optional.empty();
            case ScanResult.Infected(String virus) -> {
                LOG.warnf("Refused a file of user %s: %s", received.uploaderId(), virus);
                yield Optional.of(UploadProblems.infected(virus));
            }
            case ScanResult.Unknown(String cause) -> {
                LOG.errorf("Refused a file because clamd gave no clear answer: %s", cause);
                yield Optional.of(UploadProblems.notScanned());
            }
        };
    }

    private static UploadOutcome present(MediaFile file) {
        return isRemovedOrHidden(file) ? new Refused(UploadProblems.removed()) : new Present(file);
    }

    private static boolean isRemovedOrHidden(MediaFile file) {
        return file.state() != FileState.AVAILABLE;
    }
}
