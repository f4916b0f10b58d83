package com.rechain.dao.perf.bench.suite.notification;

import com.rechain.dao.devstack.mail.SmtpListener;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An SMTP server that counts mails by recipient and discards them, so that it takes little CPU from
 * the measured platform. Listens on the loopback interface only.
 */
final class MailSink extends SmtpListener {
    private final Map<String, Integer> received = new ConcurrentHashMap<>();
    private long firstMailNanos;
    private long lastMailNanos;

    static MailSink start() {
        MailSink sink = new MailSink();
        sink.listen();
        return sink;
    }

    synchronized void reset() {
        received.clear();
        firstMailNanos = 0;
        lastMailNanos = 0;
    }

    /** The number of mail addresses with this prefix that have received a mail. */
    long recipients(String prefix) {
        return received.keySet().stream().filter(address -> address.startsWith(prefix)).count();
    }

    /** The number of duplicates: mails to a recipient who had already received one. */
    long duplicates() {
        return received.values().stream().mapToLong(count -> count - 1).sum();
    }

    /** Mails per second, from the first to the last one. */
    synchronized double rate() {
        long mails = received.values().stream().mapToLong(Integer::longValue).sum();
        return lastMailNanos == firstMailNanos
                ? 0
                : (mails - 1) * 1e9 / (lastMailNanos - firstMailNanos);
    }

    @Override
    protected @Nullable String replyTo(String command) {
        return command.startsWith("EHLO") ? "250-bench\r\n250-PIPELINING\r\n250 8BITMIME" : null;
    }

    @Override
    protected synchronized void accepted(String recipient, String source) {
        lastMailNanos = System.nanoTime();
        firstMailNanos = received.isEmpty() ? lastMailNanos : firstMailNanos;
        received.merge(recipient, 1, Integer::sum);
    }
}
