package com.rechain.dao.user.chain.tracking;

import static com.rechain.dao.user.support.TokenApi.address;
import static com.rechain.dao.user.support.TokenApi.idOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.chain.SharedChain;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.TokenApi;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Readings and tokens are deleted when no vote and no space needs them. */
@QuarkusTest
class TokenPurgeIT {
    @Inject TokenPurge purge;
    @Inject Primary primary;

    @Test
    void aSpaceKeepsItsNewestReadingAndAVoteItsOwnForAMonth() {
        TokenApi unused = TokenApi.minted(Map.of(address(9_001), 1));
        TokenApi used = TokenApi.minted(Map.of(address(9_002), 7));
        unused.read();
        used.read();
        Person ada = Person.create();
        used.space(ada, Map.of());
        Instant start = TokenApi.voteStart();
        used.weights(start);
        used.track(ada);
        used.awaitShown("/block/number", SharedChain.get().finalized().number());
        assertThat(rows("token_holding", 9_002)).isEqualTo(3);

        purge.purgeAt(start.plus(Duration.ofDays(6)));
        assertThat(rows("token_holding", 9_002)).isEqualTo(2);
        used.balance(start, address(9_002)).then().body("balance", equalTo("7"));
        unused.show().then().statusCode(200);

        purge.purgeAt(start.plus(Duration.ofDays(31)));
        assertThat(rows("token_holding", 9_002)).isOne();
        used.balance(start, address(9_002)).then().statusCode(404);
        used.show().then().body("holders", equalTo(1));
        unused.show().then().statusCode(404);
        assertThat(rows("token_holding", 9_001) + rows("token_address", 9_001)).isZero();
    }

    private int rows(String table, int holder) {
        return Sql.of("SELECT holder_id FROM " + table + " WHERE holder_id = ?")
                .with(idOf(address(holder)))
                .ids(primary)
                .size();
    }
}
