package com.rechain.dao.media;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemType;
import java.time.Duration;

/** The errors that only this service responds with. Their codes are part of the API contract. */
public enum MediaProblem implements ProblemType {
    UPLOAD_QUOTA_REACHED(403, "The limit for uploads is reached"),
    FILE_IN_USE(409, "The file is in use"),
    FILE_REMOVED(409, "Moderators have removed or hidden this file"),
    SPACE_CLOSED(409, "The space is closed"),
    FILE_UNSUPPORTED(415, "The file is no picture or document that we accept"),
    FILE_DISGUISED(422, "The file is something else than it says"),
    FILE_DAMAGED(422, "The file is damaged"),
    PICTURE_TOO_LARGE(422, "The picture has too many pixels"),
    FILE_WITH_SCRIPTS(422, "The PDF contains scripts or programs"),
    FILE_WITH_MACROS(422, "The document contains macros or programs"),
    FILE_ENCRYPTED(422, "The document only opens with a password"),
    DOCUMENT_TOO_LARGE(422, "The document is too large when it is unpacked"),
    FILE_INFECTED(422, "The file contains a virus"),
    MEMBERSHIP_UNKNOWN(503, "Your membership cannot be checked at the moment"),
    UPLOADS_BUSY(503, "Too many files are being uploaded at the moment"),
    VIRUS_CHECK_UNAVAILABLE(503, "The file cannot be checked for viruses at the moment"),
    STORAGE_UNAVAILABLE(503, "Files cannot be stored or read at the moment"),
    STORAGE_FULL(507, "There is no space left for files");

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration LATER = Duration.ofSeconds(5);

    private final int status;
    private final String title;

    MediaProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    /** The problem of a request that depends on a membership while user-service is unreachable. */
    public static Problem membershipUnknown() {
        return MEMBERSHIP_UNKNOWN
                .with(
                        "Your membership in the space cannot be checked at the moment. Nothing was changed. Try again soon.")
                .retryAfter(SOON);
    }

    /** The problem if another service cannot report whether it uses a file. */
    public static Problem usesUnknown() {
        return PlatformProblem.UNAVAILABLE
                .with(
                        "It is not known at the moment whether the file is in use. It was not removed. Try again soon.")
                .retryAfter(SOON);
    }

    /** The problem if the limit of concurrent uploads is reached. */
    public static Problem busy() {
        return UPLOADS_BUSY
                .with("Too many files are being uploaded at the moment. Try again in some seconds.")
                .retryAfter(LATER);
    }

    /** The problem of a file that cannot be written at the moment. */
    public static Problem notStored() {
        return STORAGE_UNAVAILABLE
                .with("The file cannot be stored at the moment. Try again soon.")
                .retryAfter(LATER);
    }

    /** The problem of a file for which the storage has no space. */
    public static Problem storageFull() {
        return STORAGE_FULL.with(
                "There is no space left for files. The people who run this platform can add some.");
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public String title() {
        return title;
    }
}
