package com.rechain.dao.devstack.mail;

import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Keeps the newest mails in memory, up to a size limit. */
final class Mailbox {
    private final long maxBytes;
    private final Clock clock;
    private final Deque<CaughtMail> newestFirst = new ArrayDeque<>();
    private long bytes;
    private int received;

    /**
     * @param maxBytes the size limit; the newest mail is kept even if it is larger
     */
    Mailbox(long maxBytes, Clock clock) {
        this.maxBytes = maxBytes;
        this.clock = clock;
    }

    synchronized void add(byte[] data) {
        received++;
        newestFirst.addFirst(CaughtMail.parse(received, clock.instant(), data));
        bytes += data.length;
        while (bytes > maxBytes && newestFirst.size() > 1) {
            bytes -= newestFirst.removeLast().size();
        }
    }

    /** How many mails have arrived, including those that are no longer kept. */
    synchronized int received() {
        return received;
    }

    synchronized List<CaughtMail> newestFirst() {
        return List.copyOf(newestFirst);
    }

    Optional<CaughtMail> find(int number) {
        return newestFirst().stream().filter(mail -> mail.number() == number).findFirst();
    }
}
