package com.rechain.dao.user.identity.login.cookie;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.http.Cookie;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

/** People get a mail when their account is used on a device for the first time. */
@QuarkusTest
class KnownDevicesIT {
    private static final String COOKIE = "dao_device";

    BackingServices backing;
    @Inject Primary primary;

    @Test
    void onlySignInsFromUnknownDevicesAreTold() throws IOException {
        Person ada = Person.create();
        Mailbox.markConfirmed(primary, ada.handle());
        isOld(ada);

        Response first = signIn(ada, "none", "first");
        signIn(ada, first.cookie(COOKIE), "second");
        signIn(ada, "none", "third");

        assertThat(programsInMails(ada, 2)).containsExactlyInAnyOrder("first", "third");
        Cookie cookie = first.detailedCookie(COOKIE);
        assertThat(cookie.isHttpOnly()).isTrue();
        assertThat(cookie.getSameSite()).isEqualTo("Strict");
        assertThat(cookie.getPath()).isEqualTo("/api/v1/auth/login");
    }

    @Test
    void aDeviceRemembersAllOfItsPeople() throws IOException {
        Person ada = Person.create();
        Person charles = Person.create();
        Mailbox.markConfirmed(primary, ada.handle());
        isOld(ada);

        String adas = signIn(ada, "none", "first").cookie(COOKIE);
        String both = signIn(charles, adas, "second").cookie(COOKIE);
        signIn(ada, both, "third");
        signIn(ada, "none", "fourth");

        assertThat(programsInMails(ada, 2)).containsExactlyInAnyOrder("first", "fourth");
    }

    @Test
    void anAddressThatIsNotConfirmedGetsNoMail() throws IOException {
        Person ada = Person.create();
        isOld(ada);
        signIn(ada, "none", "first");

        Mailbox.markConfirmed(primary, ada.handle());
        signIn(ada, "none", "second");

        assertThat(programsInMails(ada, 1)).containsExactly("second");
    }

    /** The programs that the mails to a person name, once there are {@code count} mails. */
    private List<String> programsInMails(Person person, int count) throws IOException {
        Predicate<ConsumerRecord<String, String>> mail =
                event ->
                        event.value().contains("\"SIGN_IN_FROM_NEW_DEVICE\"")
                                && event.value().contains(person.id().toString());
        KafkaProbe kafka = new KafkaProbe(backing);
        kafka.await("user-events", mail, count);
        List<String> programs = new ArrayList<>();
        for (ConsumerRecord<String, String> event : kafka.all("user-events", mail)) {
            EventContract.assertKept("mail.requested.v1", event.value());
            programs.add(
                    new ObjectMapper().readTree(event.value()).at("/values/userAgent").asText());
        }
        return programs;
    }

    private void isOld(Person person) {
        Sql.of("UPDATE account SET created_at = ? WHERE id = ?")
                .with(Instant.now().minus(Duration.ofDays(1)), person.id())
                .update(primary);
    }

    private static Response signIn(Person person, String device, String program) {
        Response response =
                given().contentType(ContentType.JSON)
                        .header("X-Forwarded-For", person.address())
                        .header("User-Agent", program)
                        .cookie(COOKIE, device)
                        .body(Map.of("email", person.email(), "password", PASSWORD))
                        .post("/api/v1/auth/login");
        response.then().statusCode(200);
        return response;
    }
}
