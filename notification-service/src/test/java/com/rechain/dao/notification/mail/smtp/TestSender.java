package com.rechain.dao.notification.mail.smtp;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.queue.SendResult;
import com.rechain.dao.notification.mail.render.RenderedMail;
import com.rechain.dao.platform.brand.BrandConfig;
import com.rechain.dao.test.fake.TestSettings;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;

/** The service's {@link MailSender} without the service, for a server on this machine. */
final class TestSender implements SendListener, AutoCloseable {
    /** Has a permit for each timeout in which the sender went on waiting. */
    final Semaphore waits = new Semaphore(0);

    private final SmtpClient client;
    private final MailSender sender;
    private boolean hasLease = true;

    /**
     * @param settings names below {@code dao.mail} or {@code dao.smtp}, each followed by its value
     */
    TestSender(int port, String... settings) {
        this(Clock.systemUTC(), port, settings);
    }

    TestSender(Clock clock, int port, String... settings) {
        Map<String, String> all = new HashMap<>();
        all.put("dao.mail.from", "Our coop <votes@dao.example>");
        all.put("dao.mail.server.host", "127.0.0.1");
        all.put("dao.mail.server.port", Integer.toString(port));
        for (int i = 0; i < settings.length; i += 2) {
            String prefix = settings[i].startsWith("oauth.") ? "dao.smtp." : "dao.mail.";
            all.put(prefix + settings[i], settings[i + 1]);
        }
        MailConfig config = TestSettings.of(MailConfig.class, all);
        SmtpOAuthConfig oauth = TestSettings.of(SmtpOAuthConfig.class, all);
        SmtpOAuthTokens tokens = new SmtpOAuthTokens(oauth, config, new ObjectMapper(), clock);
        client = new SmtpClient(config, tokens, "https://vote.dao.example");
        sender =
                new MailSender(client, config, TestSettings.of(BrandConfig.class, Map.of()), clock);
    }

    SendResult sendTo(String address) {
        return send(new RenderedMail(address, "", "Hello", "Text", "<p>Text</p>", null));
    }

    SendResult send(RenderedMail rendered) {
        return sender.send(UUID.randomUUID(), rendered, this);
    }

    void loseLease() {
        hasLease = false;
    }

    @Override
    public boolean mayFinish() {
        return hasLease;
    }

    @Override
    public void stillWaiting() {
        waits.release();
    }

    @Override
    public void close() {
        client.close();
    }
}
