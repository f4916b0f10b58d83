package com.rechain.dao.user.identity.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.user.identity.account.WalletAccounts;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.session.SessionService;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.support.FreshReads;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.PlatformOperator;
import com.rechain.dao.user.support.signin.WalletVisit;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The account of a wallet has no other way in, and can be closed, suspended and found. */
@QuarkusTest
class WalletAccountIT {
    private static final String ACCOUNTS = "/api/v1/operator/accounts";

    @Inject SessionService sessions;
    @Inject WalletAccounts accounts;

    private final Signer key = Signer.random();

    @Test
    void itCanGetNoOtherWayIn() {
        Person holder = WalletVisit.signedIn(key);
        String password = Person.PASSWORD;

        List<Response> attempts =
                List.of(
                        holder.sends(Map.of("newPassword", password)).post("/api/v1/auth/password"),
                        holder.asks().post("/api/v1/auth/passkey-options"),
                        holder.asks().post("/api/v1/auth/second-factors/authenticator-app"),
                        holder.asks().post("/api/v1/auth/second-factors/recovery-codes"),
                        holder.sends(Map.of("currentPassword", password))
                                .post("/api/v1/auth/confirm-password"),
                        holder.sends(Map.of("currentPassword", password, "email", "a@example.org"))
                                .put("/api/v1/users/me/email"),
                        holder.sends(Map.of("currentPassword", password, "code", "x", "state", "x"))
                                .post("/api/v1/users/me/identities"),
                        holder.sends(
                                        Map.of(
                                                "currentPassword",
                                                password,
                                                "name",
                                                "Bot",
                                                "scope",
                                                "READ",
                                                "expiresInDays",
                                                1))
                                .post("/api/v1/users/me/tokens"));

        attempts.forEach(
                attempt -> attempt.then().statusCode(403).body("code", equalTo("wallet-only")));
        assertThatThrownBy(() -> sessions.start(holder.id(), new Client("", "")))
                .hasMessageContaining("Only its wallet");
    }

    @Test
    void anotherChainIsAnotherAccountAndATakenHandleStopsNeither() {
        String start = key.address().substring(0, 10);
        Person.register(start, start + "@example.org").then().statusCode(201);

        Person here = WalletVisit.signedIn(key);
        AccountView there =
                QuarkusTransaction.requiringNew()
                        .call(() -> accounts.open(1, Address.of(key.address()), null));

        assertThat(there.id()).isNotEqualTo(here.id());
        assertThat(here.handle()).startsWith(start + "-");
        PlatformOperator.signedIn()
                .asks()
                .get(ACCOUNTS + "?wallet=" + there.displayName())
                .then()
                .body("items.wallet.chainId", contains(1, 31337));
    }

    @Test
    void afterClosingTheWalletGetsTheSameIdWithoutItsSessionsAndWithItsBans() {
        Person before = WalletVisit.signedIn(key);
        Person owner = Person.create();
        UUID left = owner.founds("PUBLIC");
        UUID banning = owner.founds("PUBLIC");
        before.joins(left).then().statusCode(201);
        owner.sends(Map.of("userId", before.id(), "reason", "Spam."))
                .post("/api/v1/spaces/{id}/bans", banning)
                .then()
                .statusCode(201);

        before.asks().delete("/api/v1/users/me").then().statusCode(204);
        assertThat(FreshReads.fresh().get("/api/v1/users?id=" + before.id()).asString())
                .contains("DELETED")
                .doesNotContainIgnoringCase(key.address().substring(2, 10));
        Person after = WalletVisit.signedIn(key);

        after.asks()
                .get("/api/v1/users?id=" + before.id())
                .then()
                .body("items[0].status", equalTo("ACTIVE"))
                .body("items[0].handle", equalTo(before.handle()));
        before.refreshes(before.refreshToken()).then().statusCode(401);
        after.joins(left).then().statusCode(201);
        assertThat(after.joins(banning).asString()).contains("banned");
    }

    @Test
    void aSuspendedWalletIsToldWhyUntilItIsRestored() {
        Person holder = WalletVisit.signedIn(key);
        new InternalApi().suspend(holder.id(), "Sells watches.");

        WalletVisit.begin(key.address())
                .signedBy(key)
                .then()
                .statusCode(403)
                .body("reason", equalTo("Sells watches."));

        PlatformOperator.signedIn()
                .asks()
                .delete(ACCOUNTS + "/{id}/suspension", holder.id())
                .then()
                .statusCode(200);
        assertThat(WalletVisit.signedIn(key).id()).isEqualTo(holder.id());
    }

    @Test
    void operatorsPageThroughAccountsByAgeAndNotById() {
        PlatformOperator.signedIn();
        List<Person> created =
                List.of(
                        WalletVisit.signedIn(key),
                        Person.create(),
                        WalletVisit.signedIn(Signer.random()),
                        Person.create());
        Person operator = PlatformOperator.signedIn();

        String cursor = "";
        for (Person expected : created.reversed()) {
            Response page = operator.asks().get(ACCOUNTS + "?limit=1" + cursor);
            page.then().body("items[0].handle", equalTo(expected.handle()));
            cursor = "&cursor=" + page.<String>path("nextCursor");
        }
        operator.asks().get(ACCOUNTS + "?wallet=ü").then().body("items.size()", equalTo(0));
    }
}
