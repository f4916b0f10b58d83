package com.rechain.dao.notification.mail.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.userservice.Contact;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MailFactsTest {
    private static final UUID HARBOUR = new UUID(1, 1);
    private static final MailFacts FACTS =
            new MailFacts(
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    Map.of(HARBOUR, "Europe/Berlin"),
                    Map.of(),
                    _ -> Optional.empty(),
                    _ -> Map.of());

    @Test
    void timesAreInTheReadersTimeZoneOrElseInThatOfTheSpace() {
        assertThat(FACTS.timeZone(reader("Africa/Cairo"), HARBOUR)).isEqualTo("Africa/Cairo");
        assertThat(FACTS.timeZone(reader(null), HARBOUR)).isEqualTo("Europe/Berlin");
        assertThat(FACTS.timeZone(reader(null), new UUID(2, 2))).isNull();
        assertThat(FACTS.timeZone(reader(null), null)).isNull();
    }

    private static Contact reader(String timeZone) {
        return new Contact(new UUID(3, 3), "ada@example.org", "de", timeZone, "Ada", "ada");
    }
}
