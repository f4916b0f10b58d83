package com.rechain.dao.user.identity.login.mail;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.startsWith;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Parallel;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.AuthenticatorApp;
import com.rechain.dao.user.support.signin.PendingSignIn;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** People sign in by the link or the code in a mail. */
@QuarkusTest
class MailSignInIT {
    @Inject Primary primary;
    @Inject Mailbox mailbox;
    @Inject MailSignIns signIns;

    private Person ada;

    private record Mail(String token, String code) {}

    @BeforeEach
    void aConfirmedAccount() {
        ada = Person.create();
        Mailbox.markConfirmed(primary, ada.handle());
    }

    @Test
    void theMistypedCodesOfAHallDoNotKeepOthersOut() {
        for (int i = 0; i < 101; i++) {
            byCode(i + ada.email(), "00000000");
        }

        byCode(ada.email(), mail().code()).then().statusCode(200);
    }

    @Test
    void theLinkSignsInOnceAndOpeningItChangesNothing() throws Exception {
        Mail mail = mail();
        given().get("/api/v1/links/{token}", mail.token())
                .then()
                .statusCode(200)
                .body("signInFields", hasSize(0));
        Mailbox.press("/links/" + mail.token()).then().statusCode(400);

        List<Response> answers = Parallel.inParallel(4, () -> byLink(mail.token()));

        assertThat(answers)
                .extracting(Response::statusCode)
                .containsExactlyInAnyOrder(200, 410, 410, 410);
        Response signedIn =
                answers.stream().filter(one -> one.statusCode() == 200).findFirst().orElseThrow();
        signedIn.then().body("user.id", equalTo(ada.id().toString()));
        ada.refreshes(signedIn.cookie(Person.COOKIE)).then().statusCode(200);
        byCode(ada.email(), mail.code()).then().statusCode(401);
    }

    @Test
    void aSignInWhoseSessionCannotBeStoredUsesNothingUp() {
        Client unstorable = new Client(ada.address(), "x".repeat(1_000));
        Mail mail = mail();
        EmailAddress who = EmailAddress.parse(ada.email()).orElseThrow();
        String invited =
                invitation(
                        ada.founds("PRIVATE"),
                        Map.of("email", Person.newHandle() + "@example.org"));
        LinkAnswers answers = new LinkAnswers(null, null, "Ida Berg", null);

        assertThatThrownBy(() -> signIns.byCode(who, mail.code(), unstorable))
                .hasStackTraceContaining("too long");
        for (String token : List.of(mail.token(), invited)) {
            assertThatThrownBy(() -> signIns.byLink(token, answers, unstorable))
                    .hasStackTraceContaining("too long");

            post("link", Map.of("token", token, "displayName", "Ida Berg")).then().statusCode(200);
        }
    }

    @Test
    void theCodeSignsInOnceHoweverItIsTyped() {
        Mail mail = mail();
        String arabic =
                mail.code()
                        .chars()
                        .mapToObj(digit -> Character.toString(digit - '0' + 0x660))
                        .collect(Collectors.joining(" "));

        byCode(ada.email(), arabic)
                .then()
                .statusCode(200)
                .body("user.id", equalTo(ada.id().toString()));

        byCode(ada.email(), mail.code())
                .then()
                .statusCode(401)
                .body("code", equalTo("invalid-code"));
        byLink(mail.token()).then().statusCode(410);
    }

    @Test
    void ofTwoMailsBothLinksWorkButOnlyTheNewerCode() {
        Mail first = mail();
        Mail second = mail();

        byCode(ada.email(), first.code()).then().statusCode(401);
        byLink(first.token()).then().statusCode(200);
        byLink(second.token()).then().statusCode(410);
    }

    @Test
    void linkAndCodeExpire() {
        Mail mail = mail();
        Sql.of("UPDATE mail_link SET expires_at = ? WHERE address = ?")
                .with(Instant.now().minusSeconds(5), ada.email())
                .update(primary);

        byLink(mail.token()).then().statusCode(410).body("state", equalTo("EXPIRED"));
        byCode(ada.email(), mail.code()).then().statusCode(401);
    }

    @Test
    void wrongCodesAreLimitedLikeWrongPasswords() {
        Mail mail = mail();
        for (int i = 0; i < 10; i++) {
            byCode(ada.email(), "0").then().statusCode(401);
        }

        byCode(ada.email(), mail.code()).then().statusCode(429);
        byLink(mail.token()).then().statusCode(200);
    }

    @Test
    void mailsAreLimited() {
        for (int i = 0; i < 5; i++) {
            mail();
        }

        post("mail", Map.of("email", ada.email())).then().statusCode(429);
    }

    @Test
    void nothingTellsWhetherAnAccountExists() {
        for (String address :
                List.of(Person.newHandle() + "@example.org", Person.create().email())) {
            post("mail", Map.of("email", address)).then().statusCode(202);

            assertThat(mailbox.hasOpenLink(address, LinkKind.SIGN_IN)).isFalse();
            String code =
                    mailbox.api()
                            .link(mailbox.links(address, LinkKind.SIGN_IN).getFirst())
                            .path("code");
            byCode(address, code).then().statusCode(401).body("code", equalTo("invalid-code"));
        }
    }

    @Test
    void aSecondFactorIsStillAskedFor() {
        AuthenticatorApp app = AuthenticatorApp.of(ada);

        Response asked = byLink(mail().token());
        Response askedAgain = byCode(ada.email(), mail().code());

        for (Response response : List.of(asked, askedAgain)) {
            response.then().statusCode(401).body("code", equalTo("second-factor-required"));
            assertThat(response.cookies()).isEmpty();
        }
        new PendingSignIn(asked, ada.address())
                .with("recoveryCode", app.recoveryCodes().getFirst())
                .then()
                .statusCode(200);
    }

    @Test
    void signingOutEverywhereEndsTheLink() {
        Mail mail = mail();

        ada.asks().post("/api/v1/auth/logout-everywhere").then().statusCode(204);

        byLink(mail.token()).then().statusCode(410);
    }

    @Test
    void otherLinksSignNoOneIn() {
        byLink(token(mailbox.path(ada.email(), LinkKind.CONFIRM_ADDRESS))).then().statusCode(403);
        byLink("nonsense").then().statusCode(404);
    }

    @Test
    void anInvitedPersonJoinsWithANameAndChoosesAPasswordLater() {
        UUID space = ada.founds("PRIVATE");
        String address = Person.newHandle() + "@example.org";
        String token = invitation(space, Map.of("email", address));
        given().get("/api/v1/links/{token}", token)
                .then()
                .body("signInFields", equalTo(List.of("displayName")));
        byLink(token).then().statusCode(400).body("errors[0].field", equalTo("displayName"));

        Response joined =
                post("link", Map.of("token", token, "displayName", "José Núñez", "locale", "es"));

        joined.then()
                .statusCode(200)
                .body("user.handle", startsWith("jose-nunez"))
                .body("user.locale", equalTo("es"));
        Person jose =
                new Person(
                        Ids.next(),
                        "",
                        address,
                        joined.path("accessToken"),
                        "",
                        Person.anAddress());
        jose.asks().get("/api/v1/spaces/{id}", space).then().statusCode(200);
        jose.asks().get("/api/v1/auth/password").then().body("exists", equalTo(false));
        choosesPassword(jose, "short").then().statusCode(400);
        choosesPassword(jose, Person.PASSWORD).then().statusCode(204);
        choosesPassword(jose, "notes upon the memoir").then().statusCode(409);
        Person.signIn(address, Person.PASSWORD, Person.anAddress()).then().statusCode(200);
    }

    @Test
    void aFirstPasswordNeedsARecentSignIn() {
        Sql.of("UPDATE session SET created_at = ? WHERE account_id = ?")
                .with(Instant.now().minusSeconds(3600), ada.id())
                .update(primary);

        choosesPassword(ada, "notes upon the memoir").then().statusCode(403);
    }

    @Test
    void nameAndLanguageComeFromTheInvitation() {
        String address = Person.newHandle() + "@example.org";
        String token =
                invitation(
                        ada.founds("PRIVATE"),
                        Map.of("email", address, "name", "Jörg Weiß", "locale", "de"));

        given().get("/api/v1/links/{token}", token)
                .then()
                .body("signInFields", hasSize(0))
                .body("words.locale", equalTo("de"));
        byLink(token)
                .then()
                .statusCode(200)
                .body("user.displayName", equalTo("Jörg Weiß"))
                .body("user.locale", equalTo("de"));
    }

    @Test
    void anInvitationDoesNotOpenAnAccountThatExists() {
        Person owner = Person.create();
        owner.sends(Map.of("email", ada.email()))
                .post("/api/v1/spaces/{id}/invitations", owner.founds("PRIVATE"))
                .then()
                .statusCode(201);
        String path = mailbox.path(ada.email(), LinkKind.ACCEPT_INVITATION);

        byLink(token(path)).then().statusCode(403);

        Mailbox.press(path).then().statusCode(200);
    }

    private String invitation(UUID space, Map<String, String> invitation) {
        ada.sends(invitation).post("/api/v1/spaces/{id}/invitations", space).then().statusCode(201);
        return token(
                mailbox.path(
                        Objects.requireNonNull(invitation.get("email")),
                        LinkKind.ACCEPT_INVITATION));
    }

    private Mail mail() {
        post("mail", Map.of("email", ada.email())).then().statusCode(202);
        Response link = mailbox.api().link(mailbox.links(ada.email(), LinkKind.SIGN_IN).getFirst());
        return new Mail(token(link.path("path")), link.path("code"));
    }

    private Response byLink(String token) {
        return post("link", Map.of("token", token));
    }

    private Response byCode(String address, String code) {
        return post("code", Map.of("email", address, "code", code));
    }

    private Response post(String way, Map<String, String> body) {
        return given().contentType(ContentType.JSON)
                .header("X-Forwarded-For", ada.address())
                .body(body)
                .post("/api/v1/auth/login/" + way);
    }

    private static Response choosesPassword(Person person, String password) {
        return person.sends(Map.of("newPassword", password)).post("/api/v1/auth/password");
    }

    private static String token(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
