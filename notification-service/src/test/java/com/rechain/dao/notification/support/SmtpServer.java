package com.rechain.dao.notification.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.devstack.mail.SmtpListener;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** An SMTP server on the loopback interface that replies as a test tells it to. */
public final class SmtpServer extends SmtpListener {
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private volatile Script script = _ -> null;

    /** Chooses replies, and may take its time. */
    public interface Script {
        /** The reply to a command; null for the usual one. */
        @Nullable String replyTo(String command) throws InterruptedException;
    }

    private record Received(String recipient, String source) {}

    public SmtpServer() {
        listen();
    }

    public void follow(Script next) {
        script = next;
    }

    /** Gives this reply to all commands that begin with {@code start}, and the usual to others. */
    public void reply(String start, String reply) {
        follow(command -> command.startsWith(start) ? reply : null);
    }

    /** The commands so far that begin with {@code start}. */
    public List<String> commands(String start) {
        return commands.stream().filter(command -> command.startsWith(start)).toList();
    }

    /** The mails that it has accepted for an address. */
    public List<MimeMessage> receivedFor(String address) {
        return sourcesFor(address).stream().map(SmtpServer::parse).toList();
    }

    public List<String> sourcesFor(String address) {
        return received.stream()
                .filter(mail -> mail.recipient().equals(address))
                .map(Received::source)
                .toList();
    }

    public static MimeMessage parse(String source) {
        try {
            return new MimeMessage(null, new ByteArrayInputStream(source.getBytes(UTF_8)));
        } catch (MessagingException e) {
            throw new IllegalStateException("Failed to read a mail", e);
        }
    }

    @Override
    protected @Nullable String replyTo(String command) throws InterruptedException {
        commands.add(command);
        return script.replyTo(command);
    }

    @Override
    protected void accepted(String recipient, String source) {
        received.add(new Received(recipient, source));
    }
}
