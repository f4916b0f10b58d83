package com.rechain.dao.platform.lease;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the numbers and counts that {@link SentNumbers} adds to the messages of one service, and
 * records them in the lease. Messages without a number pass unchanged. Used by one subscription.
 */
public final class ChannelReader {
    private static final Pattern LABEL =
            Pattern.compile("(tell \\S+ \\d+ |)number (\\S+) (\\d{1,18})\n");
    private static final Pattern COUNT = Pattern.compile("(count|bye) (\\S+) (\\d{1,18})");
    private static final Pattern WITHDRAWN = Pattern.compile(" (\\d{1,18})");

    private final String instance;
    private final AnnouncementLease lease;
    private String lastNumbered = "";

    /**
     * @param instance the receiver, which has applied its own changes and so ignores its own
     *     numbers
     */
    public ChannelReader(String instance, AnnouncementLease lease) {
        this.instance = instance;
        this.lease = lease;
    }

    /** The message without its number; empty if there is nothing to apply. */
    public Optional<String> read(String message) {
        Matcher label = LABEL.matcher(message);
        if (label.lookingAt()) {
            if (!label.group(2).equals(instance)) {
                lease.recordNumber(label.group(2), Long.parseLong(label.group(3)));
            }
            lastNumbered = label.group(1) + message.substring(label.end());
            return Optional.of(lastNumbered);
        }
        if (message.equals(lastNumbered)) {
            // Each invalidation is followed by a copy without a number, for older releases.
            lastNumbered = "";
            return Optional.empty();
        }
        Matcher count = COUNT.matcher(message);
        if (count.lookingAt() && !count.group(2).equals(instance)) {
            recordCount(count, message.substring(count.end()));
        }
        return message.startsWith("count ") ? Optional.empty() : Optional.of(message);
    }

    private void recordCount(Matcher count, String withdrawn) {
        String sender = count.group(2);
        long value = Long.parseLong(count.group(3));
        if (count.group(1).equals("bye")) {
            lease.recordFinalCount(sender, value);
        } else {
            WITHDRAWN
                    .matcher(withdrawn)
                    .results()
                    .forEach(number -> lease.recordNumber(sender, Long.parseLong(number.group(1))));
            lease.recordCount(sender, value);
        }
    }
}
