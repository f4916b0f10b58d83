package com.rechain.dao.platform.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Numbers the messages that one instance publishes on the channel of its service, so that receivers
 * notice a lost one. {@link ChannelReader} reads what this class writes. Thread-safe.
 */
public final class SentNumbers {
    /** Limits the size of a count. Receivers treat further withdrawn numbers as lost. */
    private static final int MAX_WITHDRAWN = 10_000;

    private final String instance;
    private final NavigableSet<Long> inFlight = new TreeSet<>();
    private final List<Long> withdrawn = new ArrayList<>();
    private long last;

    public SentNumbers(String instance) {
        this.instance = instance;
    }

    /** Takes the next number. The caller must then {@link #finish} or {@link #withdraw} it. */
    public synchronized long take() {
        inFlight.add(++last);
        return last;
    }

    /** Puts a line with the number before {@code text}. Older releases ignore that line. */
    public String label(long number, String text) {
        return "number " + instance + " " + number + "\n" + text;
    }

    /** Ends the attempt to publish a message. If it has failed, receivers will notice a gap. */
    public synchronized void finish(long number) {
        inFlight.remove(number);
    }

    /** Ends a failed attempt whose content will be published again, under a new number. */
    public synchronized void withdraw(long number) {
        if (inFlight.remove(number) && withdrawn.size() < MAX_WITHDRAWN) {
            withdrawn.add(number);
        }
    }

    /**
     * The message that accompanies a heartbeat: the number up to which all attempts have ended, and
     * the numbers withdrawn since the last call. It leaves out messages in flight, so that a slow
     * thread or connection does not look like a loss.
     */
    public synchronized String nextCount() {
        StringBuilder message = new StringBuilder("count ").append(instance);
        message.append(' ').append(inFlight.isEmpty() ? last : inFlight.first() - 1);
        withdrawn.forEach(number -> message.append(' ').append(number));
        withdrawn.clear();
        return message.toString();
    }

    /** The shutdown notice. It has the final count, because no heartbeat follows. */
    public synchronized String shutdownNotice() {
        return "bye " + instance + " " + last;
    }
}
