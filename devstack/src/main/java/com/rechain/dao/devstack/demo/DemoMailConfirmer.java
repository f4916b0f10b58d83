package com.rechain.dao.devstack.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.launch.Await;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Confirms demo users' mail addresses by following the link in the confirmation mail. */
final class DemoMailConfirmer {
    /** Long enough to include the start of notification-service. */
    private static final Duration MAIL_LIMIT = Duration.ofMinutes(5);

    private static final Pattern LINK = Pattern.compile("/links/[\\w-]+");

    private final DemoPeople people;
    private final ApiClient mailCatcher;
    private final Set<String> triedLinks = new HashSet<>();

    DemoMailConfirmer(DemoPeople people, ApiClient mailCatcher) {
        this.people = people;
        this.mailCatcher = mailCatcher;
    }

    /** Does nothing if the address is confirmed already. */
    void confirm(String handle) {
        ApiClient person = people.get(handle).api();
        if (isConfirmed(person) || followNewLinks(handle)) {
            return;
        }
        // Requests a new mail, because the mail catcher loses its mails when it stops.
        person.post("/api/v1/users/me/email/confirmation", Map.of()).orFailUnlessConflict();
        if (!Await.until(MAIL_LIMIT, () -> followNewLinks(handle))) {
            throw new IllegalStateException(
                    "%s got no mail to confirm the address; see ./dao logs notification-service"
                            .formatted(DemoScript.email(handle)));
        }
    }

    /** Follows confirmation links in new mails; true if that confirmed the address. */
    private boolean followNewLinks(String handle) {
        Reply mails = mailCatcher.get("/mails.json?to=" + DemoScript.email(handle)).orFail();
        for (JsonNode mail : mails.json().path("mails")) {
            Matcher link = LINK.matcher(mail.path("text").asText());
            if (link.find() && triedLinks.add(link.group())) {
                ApiClient person = people.get(handle).api();
                String path = "/api/v1" + link.group();
                // Other links, such as an invitation's, are left for the user.
                if (person.get(path).json().path("kind").asText().equals("CONFIRM_ADDRESS")) {
                    person.post(path, Map.of());
                }
                if (isConfirmed(person)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isConfirmed(ApiClient person) {
        return person.get("/api/v1/users/me").orFail().json().hasNonNull("emailVerifiedAt");
    }
}
