package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.proposal.comment.discussion.ModerationLog;
import com.rechain.dao.proposal.file.ReferencedFiles;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Logs that a moderator has removed a file of a space: one entry for each published proposal that
 * referred to it.
 */
@ApplicationScoped
public class RemovedFileHandler implements EventHandler {
    private static final String REMOVED = "file.removed.v1";

    private final ModerationLog log;
    private final ReferencedFiles files;
    private final EventPayloads payloads;

    RemovedFileHandler(ModerationLog log, ReferencedFiles files, EventPayloads payloads) {
        this.log = log;
        this.files = files;
        this.payloads = payloads;
    }

    /** The fields that are read from the event. {@code spaceId} is null for a profile picture. */
    record RemovedFile(
            @Nullable String key,
            @Nullable UUID spaceId,
            @Nullable UUID moderatorId,
            @Nullable String reason) {}

    @Override
    public Set<String> types() {
        return Set.of(REMOVED);
    }

    @Override
    public void handle(Event event) {
        RemovedFile removed = payloads.read(event, RemovedFile.class);
        UUID spaceId = removed.spaceId();
        UUID moderatorId = removed.moderatorId();
        if (spaceId == null) {
            return;
        }
        FileKey file =
                Optional.ofNullable(removed.key())
                        .flatMap(FileKey::parse)
                        .orElseThrow(() -> new PoisonEventException("it names no file"));
        if (moderatorId == null) {
            throw new PoisonEventException("it lacks moderatorId");
        }
        List<UUID> proposals = files.proposalsWith(spaceId, file);
        if (proposals.isEmpty()) {
            log.addRemovedFile(spaceId, null, moderatorId, file, removed.reason());
        }
        proposals.forEach(proposal ->
                log.addRemovedFile(spaceId, proposal, moderatorId, file, removed.reason()));
    }
}
