package com.rechain.dao.user.identity.wallet;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.user.identity.secondfactor.proof.OneTimeTokens;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import com.rechain.dao.user.shared.web.PlatformUrl;
import com.rechain.dao.user.support.Parallel;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.WalletVisit;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.Cookie;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys sign in by EIP-4361. */
@QuarkusTest
class WalletSignInIT {
    @Inject MovableClock clock;
    @Inject OneTimeTokens tokens;

    private final Signer key = Signer.random();
    private final Address address = Address.of(key.address());

    @Test
    void theFirstSignInCreatesTheAccountUnderTheIdThatTheHolderHadBefore() {
        UUID id = WalletId.of(LocalChain.ID, address);
        given().get("/api/v1/auth/oidc").then().body("wallets", equalTo(true));
        given().get("/api/v1/users?id=" + id).then().body("items.size()", equalTo(0));

        Person holder = WalletVisit.signedIn(key);

        assertThat(holder.id()).isEqualTo(id).isEqualTo(WalletVisit.signedIn(key).id());
        holder.asks()
                .get("/api/v1/users/me")
                .then()
                .body("displayName", equalTo(address.checksummed()))
                .body("handle", equalTo(key.address().substring(0, 10)))
                .body("locale", equalTo("de"))
                .body("wallet", equalTo(Map.of("chainId", 31337, "address", key.address())));
        holder.asks()
                .get("/api/v1/users?id=" + id)
                .then()
                .body("items[0].wallet.address", equalTo(key.address()));
    }

    @ParameterizedTest
    @CsvSource({
        "https://dao.example:443/, dao.example, https://dao.example",
        "http://localhost:8080, http://localhost:8080, http://localhost:8080"
    })
    void theMessageHasTheFormOfTheStandard(String url, String domain, String uri) {
        Clock fixed = Clock.fixed(Instant.parse("2030-01-02T03:04:00.5Z"), ZoneOffset.UTC);

        String message =
                new WalletSignInMessages(tokens, new PlatformUrl(url), fixed)
                        .write(100, Address.of(ExampleAccounts.WALLET), "browser");

        assertThat(message.replaceFirst("[0-9a-f]{80}", "N").split("\n", -1))
                .containsExactly(
                        domain + " wants you to sign in with your Ethereum account:",
                        "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266",
                        "",
                        "Signing in is free and sends no transaction.",
                        "",
                        "URI: " + uri,
                        "Version: 1",
                        "Chain ID: 100",
                        "Nonce: N",
                        "Issued At: 2030-01-02T03:04:00Z",
                        "Expiration Time: 2030-01-03T03:04:00Z");
    }

    @Test
    void aChangedMessageIsRefusedEvenIfTheKeyHasSignedIt() {
        WalletVisit visit = WalletVisit.begin(key.address());
        String text = visit.message();
        for (String changed :
                List.of(
                        text.replace("dao.example", "other.example"),
                        text.replace("ID: 31337", "ID: 1"),
                        text.replace("ID: 31337", "ID: " + "9".repeat(30)),
                        text.replace(address.checksummed(), ExampleAccounts.WALLET),
                        text.replace("Time: 2", "Time: 3"),
                        text + "\n",
                        "")) {
            assertClosed(new WalletVisit(changed, visit.cookie(), visit.network()).signedBy(key));
        }
        visit.signedBy(key).then().statusCode(200);
    }

    @Test
    void aMessageWorksOnlyInItsBrowserAndAlsoAfterAnotherTabHasBegun() {
        WalletVisit visit = WalletVisit.begin(key.address());
        for (String other : List.of("none", WalletVisit.begin(key.address()).cookie())) {
            assertClosed(new WalletVisit(visit.message(), other, visit.network()).signedBy(key));
        }

        Cookie cookie =
                WalletVisit.challenge(LocalChain.ID, key.address(), visit.cookie())
                        .detailedCookie(WalletVisit.COOKIE);

        assertThat(cookie.isHttpOnly()).isTrue();
        assertThat(cookie.getSameSite()).isEqualTo("Strict");
        new WalletVisit(visit.message(), cookie.getValue(), visit.network())
                .signedBy(key)
                .then()
                .statusCode(200);
    }

    @Test
    void aMessageWorksForADay() {
        Instant now = clock.instant();
        clock.stopAt(now.minus(Duration.ofHours(24)));
        WalletVisit expired = WalletVisit.begin(key.address());
        clock.stopAt(now.minus(Duration.ofHours(23)));
        WalletVisit slow = WalletVisit.begin(key.address());
        clock.run();

        assertClosed(expired.signedBy(key));
        slow.signedBy(key).then().statusCode(200);
    }

    @Test
    void aMessageWorksOnce() throws Exception {
        WalletVisit visit = WalletVisit.begin(key.address());

        assertThat(Parallel.inParallel(3, () -> visit.signedBy(key).statusCode()))
                .containsExactlyInAnyOrder(200, 410, 410);
    }

    @Test
    void simultaneousFirstSignInsShareOneAccount() throws Exception {
        assertThat(Set.copyOf(Parallel.inParallel(4, () -> WalletVisit.signedIn(key).handle())))
                .hasSize(1);
    }

    @Test
    void theSignatureOfAnotherKeyIsRefusedAndThatOfALedgerIsAccepted() {
        WalletVisit visit = WalletVisit.begin(key.address());
        visit.signedBy(Signer.random())
                .then()
                .statusCode(401)
                .body("code", equalTo("invalid-wallet-signature"))
                .body("detail", containsString("chain 31337"));

        byte[] signature = Hex.bytes(key.signMessage(visit.message()));
        signature[64] -= 27;
        visit.finish(Hex.of(signature)).then().statusCode(200);
    }

    @Test
    void badInputIsNamed() {
        WalletVisit.challenge(5, key.address(), "none")
                .then()
                .statusCode(400)
                .body("errors[0].message", containsString("chain 5."));
        for (String bad : List.of("ada.eth", ExampleAccounts.WALLET.replace('a', 'A'))) {
            WalletVisit.challenge(LocalChain.ID, bad, "none")
                    .then()
                    .statusCode(400)
                    .body("errors[0].field", equalTo("address"));
        }
        for (String bad : List.of("", "0x1", "0xzz", "0x" + "00".repeat(8193))) {
            WalletVisit.begin(key.address())
                    .finish(bad)
                    .then()
                    .statusCode(400)
                    .body("errors[0].field", equalTo("signature"));
        }
    }

    private static void assertClosed(Response response) {
        response.then().statusCode(410).body("code", equalTo("sign-in-closed"));
    }
}
