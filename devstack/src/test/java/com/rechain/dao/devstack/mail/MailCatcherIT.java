package com.rechain.dao.devstack.mail;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.ProcessServer;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MailCatcherIT {
    @TempDir Path state;

    @Test
    void aMailThatIsSentAppearsOnThePage() throws Exception {
        MailPorts ports = MailPorts.free();
        ProcessServer server = MailCatcher.server(state, ports);
        server.start();
        try {
            server.awaitReady();

            send(ports.smtp());

            assertThat(get(ports.pageUrl() + "/")).contains("ana@example.org", "Please confirm");
            assertThat(get(ports.pageUrl() + "/mails/1")).contains("Here is the link.");
            assertThat(get(ports.pageUrl() + "/mails.json?to=ana@example.org"))
                    .contains("\"subject\":\"Please confirm\"");
        } finally {
            server.stop();
        }
    }

    private static void send(int port) throws MessagingException {
        Properties settings = new Properties();
        settings.setProperty("mail.smtp.host", "127.0.0.1");
        settings.setProperty("mail.smtp.port", Integer.toString(port));
        MimeMessage mail = new MimeMessage(Session.getInstance(settings));
        mail.setFrom(new InternetAddress("dao@example.org"));
        mail.setRecipient(Message.RecipientType.TO, new InternetAddress("ana@example.org"));
        mail.setSubject("Please confirm");
        mail.setText("Here is the link.");
        Transport.send(mail);
    }

    private static String get(String url) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create(url)).build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}
