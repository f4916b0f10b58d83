package com.rechain.dao.platform.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeetingGrantTest {

    private static final UUID VOTER = UUID.randomUUID();
    private static final UUID SPACE = UUID.randomUUID();
    private static final UUID MEETING = UUID.randomUUID();

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # method, path, during the meeting, afterwards
                    GET, /meetings/THIS, true, true
                    GET, /meetings/THIS/floor/stream, true, true
                    GET, /proposals/OTHER/result, true, true
                    POST, /uploads/addresses, true, true
                    GET, /meetings/THIS/floor/minutes, true, true
                    GET, /meetings/THIS/floor/journal, true, true
                    GET, /meetings/THIS/notice-delivery, true, true
                    POST, /pdfs, true, true
                    GET, /meetings/THIS/floor/archive, false, false
                    GET, /meetings/OTHER/floor/minutes, false, false
                    PUT, /meetings/THIS/floor/me/proxy, true, false
                    DELETE, /meetings/THIS/amendments/OTHER, true, false
                    PUT, /proposals/OTHER//ballot/, true, false
                    GET, /proposals/OTHER/ballot/status, true, false
                    GET, /spaces/SPACE/members, true, false
                    GET, /meetings/OTHER, false, false
                    PUT, /meetings/THIS, false, false
                    POST, /meetings/THIS/amendments/OTHER/decision, false, false
                    POST, /meetings/THIS/floor/votes, false, false
                    POST, /meetings/THIS/floor/journal, false, false
                    GET, /meetings/THIS/floor/sheets/OTHER, false, false
                    POST, /proposals/OTHER/close, false, false
                    GET, /proposals/moderation-log, false, false
                    GET, /proposals/1-1-1-1-1, false, false
                    GET, /spaces/OTHER/members, false, false
                    GET, /spaces/SPACE/members/export, false, false
                    POST, /spaces/SPACE/meetings/THIS/letter-codes, false, false
                    GET, /users/me, false, false
                    """)
    void aLinkDoesOnlyWhatAMemberDoes(
            String method, String route, boolean during, boolean afterwards) {
        String path =
                "/api/v1"
                        + route.replace("THIS", MEETING.toString())
                                .replace("SPACE", SPACE.toString())
                                .replace("OTHER", UUID.randomUUID().toString());

        assertThat(new MeetingGrant(SPACE, MEETING, false, false).covers(VOTER, method, path))
                .isEqualTo(during);
        assertThat(new MeetingGrant(SPACE, MEETING, false, true).covers(VOTER, method, path))
                .isEqualTo(afterwards);
    }
}
