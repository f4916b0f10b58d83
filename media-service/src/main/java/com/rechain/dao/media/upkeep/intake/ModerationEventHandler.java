package com.rechain.dao.media.upkeep.intake;

import com.rechain.dao.media.storage.file.FileCatalogue;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.platform.file.FileKey;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Withholds a comment's files when a moderator hides it, and releases them when it is shown again.
 * Nothing is deleted.
 */
@ApplicationScoped
public class ModerationEventHandler implements EventHandler {
    private static final Set<String> HIDE = Set.of("COMMENT_HIDDEN", "COMMENT_TAKEN_DOWN");
    private static final String SHOW = "COMMENT_SHOWN";

    private final FileCatalogue files;
    private final EventPayloads payloads;

    ModerationEventHandler(FileCatalogue files, EventPayloads payloads) {
        this.files = files;
        this.payloads = payloads;
    }

    /**
     * The fields that are read.
     *
     * @param fileKeys the files that no other text refers to; null if there are none
     */
    record ModerationFacts(
            @Nullable UUID spaceId, @Nullable String action, @Nullable List<String> fileKeys) {}

    @Override
    public Set<String> types() {
        return Set.of("moderation.acted.v1");
    }

    @Override
    public void handle(Event event) {
        ModerationFacts facts = payloads.read(event, ModerationFacts.class);
        UUID spaceId = facts.spaceId();
        String action = facts.action();
        if (spaceId == null || action == null) {
            throw new PoisonEventException("it does not tell the space or the action");
        }
        List<String> keys = facts.fileKeys();
        if (keys == null || keys.isEmpty()) {
            return;
        }
        List<String> hashes =
                keys.stream()
                        .flatMap(key -> FileKey.parse(key).stream())
                        .map(FileKey::hash)
                        .toList();
        if (HIDE.contains(action)) {
            files.withhold(spaceId, hashes);
        } else if (action.equals(SHOW)) {
            files.release(spaceId, hashes);
        }
    }
}
