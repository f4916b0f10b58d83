package com.rechain.dao.e2e.people.mail;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.support.Platform;
import java.util.Map;

/** The page that a link in a mail leads to. It sends the requests that the web app sends there. */
public record MailedPage(String url) {
    /** What the page reads. */
    public Reply open() {
        return Platform.anyone().get("/api/v1/links/" + token("/link#"));
    }

    /** Presses the button of a link that does not sign in. */
    public Reply press(Map<String, String> answers) {
        return Platform.anyone().post("/api/v1/links/" + token("/link#"), answers);
    }

    public Reply unsubscribeFromAll() {
        return Platform.anyone()
                .post(
                        "/api/v1/notifications/unsubscribe/" + token("/stop-mails#"),
                        Map.of("scope", "ALL"));
    }

    /** Follows the link as a browser does, to {@code page}. */
    private String token(String page) {
        Reply led = Platform.anyone().with("Accept", "text/html").get(url);
        assertThat(led.status()).isEqualTo(303);
        assertThat(led.header("Location")).startsWith(page);
        return led.header("Location").substring(page.length());
    }
}
