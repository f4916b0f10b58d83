package com.rechain.dao.media.upkeep.removal;

import com.rechain.dao.media.MediaProblem;
import com.rechain.dao.media.storage.file.FileCatalogue;
import com.rechain.dao.media.storage.file.FileState;
import com.rechain.dao.media.storage.file.MediaFile;
import com.rechain.dao.media.storage.space.SpaceAccess;
import com.rechain.dao.media.upkeep.unused.FileUseClient;
import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may remove a file, and removes it. Users can delete their own files while they are
 * unused. A moderator's removal is permanent, and publishes an event for the space's moderation
 * log.
 */
@ApplicationScoped
class FileRemovalService {
    private static final Logger LOG = Logger.getLogger(FileRemovalService.class);
    private static final TextRule REASON = TextRule.lines(1, 1_000);

    private final FileCatalogue files;
    private final FileUseClient uses;
    private final SpaceAccess access;
    private final Outbox outbox;
    private final Primary primary;
    private final Clock clock;

    FileRemovalService(
            FileCatalogue files,
            FileUseClient uses,
            SpaceAccess access,
            Outbox outbox,
            Primary primary,
            Clock clock) {
        this.files = files;
        this.uses = uses;
        this.access = access;
        this.outbox = outbox;
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * Removes a file.
     *
     * @param reason required to remove other users' files, and files that are in use
     * @return why the removal was refused; empty if it succeeded
     */
    Optional<Problem> remove(FileKey key, Caller caller, @Nullable String reason) {
        MediaFile file =
                files.find(key.hash())
                        .filter(found -> found.key().equals(key))
                        .filter(found -> found.state() != FileState.REMOVED)
                        .orElse(null);
        if (file == null) {
            return Optional.of(noSuchFile());
        }
        boolean isUploader = caller.userId().equals(file.uploaderId());
        if (isUploader
                && file.state() == FileState.AVAILABLE
                && isUnused(key)
                && files.deleteForUploader(file)) {
            return Optional.empty();
        }
        Optional<Problem> refusal = access.checkModeration(caller, file.spaceId());
        if (refusal.isPresent()) {
            return isUploader
                    ? Optional.of(inUse())
                    : refusal.map(FileRemovalService::hideExistence);
        }
        String cleaned = reason == null ? "" : WrittenText.clean(reason);
        Optional<FieldError> error = REASON.check("reason", cleaned);
        if (error.isEmpty()) {
            removeAsModerator(file, caller.userId(), cleaned);
        }
        return error.map(PlatformProblem::malformed);
    }

    private boolean isUnused(FileKey key) {
        try {
            return uses.findUsed(Set.of(key.hash())).isEmpty();
        } catch (WebApplicationException | ProcessingException e) {
            throw new ProblemException(MediaProblem.usesUnknown(), e);
        }
    }

    private void removeAsModerator(MediaFile file, UUID moderatorId, String reason) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        primary.transact(connection -> {
            boolean removed = files.ban(connection, file);
            UUID spaceId = file.spaceId();
            if (removed && spaceId != null) {
                outbox.append(
                        FileRemoved.TYPE,
                        spaceId,
                        new FileRemoved(file.key().toString(), spaceId, moderatorId, reason, now));
            }
            return removed;
        });
        LOG.infof("User %s has removed the file %s", moderatorId, file.key());
    }

    /** Uses one 404 text, so non-members cannot test whether a private space has a file. */
    private static Problem hideExistence(Problem refusal) {
        return refusal.status() == PlatformProblem.NOT_FOUND.status() ? noSuchFile() : refusal;
    }

    private static Problem noSuchFile() {
        return PlatformProblem.NOT_FOUND.with(
                "There is no such file, or you may not see it. Perhaps it is removed already.");
    }

    private static Problem inUse() {
        return MediaProblem.FILE_IN_USE.with(
                "A text, a person or a space uses the file, or another member has just uploaded it too."
                        + " Remove it there first, or ask a moderator.");
    }
}
