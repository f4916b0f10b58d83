package com.rechain.dao.media.upload;

import com.rechain.dao.media.MediaProblem;
import com.rechain.dao.media.processing.format.FileCheck;
import com.rechain.dao.media.processing.format.document.OfficeArchive;
import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import com.rechain.dao.media.processing.picture.PictureRefusal;
import com.rechain.dao.media.storage.store.StoreException;
import com.rechain.dao.media.upload.body.BodyReceiver;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import java.time.Duration;

/** The error responses for refused uploads: why, and what the user can do. */
final class UploadProblems {
    private static final long MILLION = 1_000_000;
    private static final Duration SOON = Duration.ofSeconds(5);

    private UploadProblems() {}

    static Problem of(Flaw reason) {
        return switch (reason) {
            case NOT_SUPPORTED -> unsupported();
            case DISGUISED ->
                    MediaProblem.FILE_DISGUISED.with(
                            "The file is of another type than its name says, or of two types at once. Save it anew, and send"
                                    + " that file.");
            case DAMAGED -> damaged();
            case TOO_MANY_PIXELS -> tooManyPixels();
            case ACTIVE_CONTENT ->
                    MediaProblem.FILE_WITH_SCRIPTS.with(
                            "The PDF contains scripts or programs. Print it to a new PDF, and send that one.");
            case MACROS ->
                    MediaProblem.FILE_WITH_MACROS.with(
                            "The document contains macros or programs, or has a format for macros. Save it without them,"
                                    + " for example as .docx, .xlsx, .pptx or PDF.");
            case ENCRYPTED ->
                    MediaProblem.FILE_ENCRYPTED.with(
                            "The document is encrypted, so it cannot be checked for macros. Save it without a password.");
            case UNPACKS_TOO_LARGE ->
                    MediaProblem.DOCUMENT_TOO_LARGE.with(
                            "Unpacked, a document can have %d MB in %d parts. Send a smaller one, or a PDF of it."
                                    .formatted(
                                            OfficeArchive.MAX_UNPACKED_BYTES >> 20,
                                            OfficeArchive.MAX_PARTS));
        };
    }

    static Problem of(PictureRefusal reason) {
        return switch (reason) {
            case TOO_MANY_PIXELS -> tooManyPixels();
            case DAMAGED -> damaged();
            case NOT_SUPPORTED -> unsupported();
            case TOO_SLOW ->
                    MediaProblem.UPLOADS_BUSY
                            .with(
                                    "The picture could not be encoded in time. Send a smaller one, or try again later.")
                            .retryAfter(SOON);
            case BUSY -> MediaProblem.busy();
        };
    }

    static Problem of(StoreException failure) {
        return failure.full() ? MediaProblem.storageFull() : MediaProblem.notStored();
    }

    static Problem notAPicture() {
        return MediaProblem.FILE_UNSUPPORTED.with(
                "Without spaceId the file is for a profile. Send a picture in JPEG, PNG or WebP.");
    }

    static Problem tooLarge() {
        return PlatformProblem.PAYLOAD_TOO_LARGE.with(
                "A file can have %d MB. Send a smaller one."
                        .formatted(BodyReceiver.MAX_FILE_BYTES / (1024 * 1024)));
    }

    static Problem removed() {
        return MediaProblem.FILE_REMOVED.with(
                "A moderator has removed or hidden this file. It cannot be uploaded again.");
    }

    static Problem infected(String virus) {
        return MediaProblem.FILE_INFECTED.with(
                "The virus scanner found " + virus + " in the file.");
    }

    static Problem notScanned() {
        return MediaProblem.VIRUS_CHECK_UNAVAILABLE
                .with(
                        "The virus scanner does not answer, so no files are accepted. Try again soon.")
                .retryAfter(SOON);
    }

    private static Problem unsupported() {
        return MediaProblem.FILE_UNSUPPORTED.with(
                "Send a picture in JPEG, PNG or WebP that does not move, a PDF, a Word, Excel, PowerPoint or"
                        + " OpenDocument file, or text with a name that ends in .txt, .csv, .tsv or .md.");
    }

    private static Problem damaged() {
        return MediaProblem.FILE_DAMAGED.with(
                "The file is incomplete or damaged. Check that it opens on your device, and send it again.");
    }

    private static Problem tooManyPixels() {
        return MediaProblem.PICTURE_TOO_LARGE.with(
                "A picture can have %d million pixels. Send a smaller one."
                        .formatted(FileCheck.MAX_PIXELS / MILLION));
    }
}
