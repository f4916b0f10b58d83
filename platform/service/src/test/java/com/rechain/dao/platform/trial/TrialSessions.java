package com.rechain.dao.platform.trial;

import com.rechain.dao.platform.security.session.ChangedMembers;
import com.rechain.dao.platform.security.session.EndedSessionsSource;
import com.rechain.dao.platform.security.session.EndedSessionsUpdate;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The sessions that tests have ended. */
@Singleton
public class TrialSessions implements EndedSessionsSource {
    private final List<UUID> ended = new CopyOnWriteArrayList<>();

    private final List<ChangedMembers.Change> changes = new CopyOnWriteArrayList<>();
    private volatile boolean listsMembers = true;

    /** Lists a change of a membership, without announcing it. */
    public void change(UUID accountId) {
        changes.add(new ChangedMembers.Change(accountId, Instant.now()));
    }

    public void listMembers(boolean lists) {
        listsMembers = lists;
    }

    public void end(UUID sessionId) {
        ended.add(sessionId);
    }

    @Override
    public EndedSessionsUpdate endedSince(@Nullable Instant since) {
        return new EndedSessionsUpdate(
                Instant.now(), 600, ended, listsMembers ? new ChangedMembers(0, changes) : null);
    }
}
