package com.rechain.dao.platform.http.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.security.AccessScope;
import com.rechain.dao.platform.security.MeetingGrant;
import com.rechain.dao.platform.security.VerifiedToken;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class ScopeCheckTest {

    private final UUID meeting = UUID.randomUUID();
    private final UUID vote = UUID.randomUUID();
    private final Map<UUID, UUID> meetings = new ConcurrentHashMap<>();
    private final ScopeCheck check = new ScopeCheck(id -> Optional.ofNullable(meetings.get(id)));

    @Test
    void aLinkVotesOnlyInItsMeeting() {
        meetings.put(vote, meeting);

        assertThat(mayVote(meeting, vote)).isTrue();
        assertThat(mayVote(UUID.randomUUID(), vote)).isFalse();
        assertThat(mayVote(meeting, UUID.randomUUID())).isFalse();
    }

    @Test
    void theMeetingOfAVoteIsReadOnce() {
        meetings.put(vote, meeting);
        mayVote(meeting, vote);
        meetings.clear();

        assertThat(mayVote(meeting, vote)).isTrue();
    }

    private boolean mayVote(UUID linkedMeeting, UUID proposal) {
        VerifiedToken token =
                new VerifiedToken(
                        UUID.randomUUID(),
                        "ada",
                        UUID.randomUUID(),
                        Instant.MAX,
                        AccessScope.BALLOT,
                        new MeetingGrant(UUID.randomUUID(), linkedMeeting, false, false));
        return check.covers(token, "PUT", "/api/v1/proposals/" + proposal + "/ballot").join();
    }
}
