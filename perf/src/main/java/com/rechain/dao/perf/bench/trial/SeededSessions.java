package com.rechain.dao.perf.bench.trial;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.seed.Seeding;
import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeedSize;
import com.rechain.dao.services.Schema;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Inserts a session for every seeded account, because signing them in would take minutes. */
public final class SeededSessions {
    private static final String SESSIONS =
            """
            INSERT INTO session (id, account_id, user_agent, address, generation, created_at, last_used_at, idle_expires_at, expires_at)
            SELECT id, id, '', '', 1, NOW(), NOW(), NOW() + INTERVAL 1 DAY, NOW() + INTERVAL 1 DAY FROM account\
            """;
    // An account's refresh token is its id in hexadecimal, padded with zeros.
    private static final String TOKENS =
            """
            INSERT INTO refresh_token (token_hash, session_id, generation, issued_at)
            SELECT UNHEX(SHA2(RPAD(LOWER(HEX(id)), 43, '0'), 256)), id, 1, NOW() FROM account\
            """;

    private SeededSessions() {}

    /** Seeds an empty platform, and opens the sessions. */
    public static SeedLayout seed(PlatformDatabases stores, SeedSize size)
            throws SQLException, InterruptedException {
        new Seeding(stores, System.out).seed(size);
        stores.sql(Schema.USERS).execute(SESSIONS, TOKENS);
        return new SeedLayout(size);
    }

    /** A seeded space, and an access token of each member. The first member is its owner. */
    public record SignedInSpace(UUID id, List<String> accessTokens) {}

    /** Seeds an empty platform with a space that has this many members, and signs them in. */
    public static SignedInSpace seedSpace(PlatformDatabases stores, int members)
            throws SQLException, InterruptedException {
        Instant today = Instant.now().truncatedTo(ChronoUnit.DAYS);
        SeedLayout layout = seed(stores, new SeedSize(members, 10, 0, 0, 1, today));
        ApiClient anonymous = stores.anonymous().withAttempts(5);
        List<String> tokens =
                Parallel.map(
                        IntStream.range(0, members).boxed().toList(),
                        n ->
                                refresh(anonymous, cookie(layout.accountId(0, n)))
                                        .text("accessToken"));
        return new SignedInSpace(layout.ids().space(0), tokens);
    }

    /** Exchanges a cookie for an access token and the next cookie. */
    public static Reply refresh(ApiClient anonymous, String cookie) {
        return anonymous
                .with("Cookie", cookie)
                .with("X-Requested-With", "bench")
                .send("POST", "/api/v1/auth/refresh", null)
                .orFail();
    }

    /** The cookie for the first refresh of an account. */
    public static String cookie(UUID accountId) {
        return "dao_refresh=" + accountId.toString().replace("-", "") + "0".repeat(11);
    }
}
