package com.rechain.dao.voting.log.sequencer;

import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.voting.log.LogSigner;
import com.rechain.dao.voting.log.store.LogHead;
import com.rechain.dao.voting.log.store.LogHeadRows;
import com.rechain.dao.voting.log.store.LogKeyRows;
import com.rechain.dao.voting.log.store.SignedCheckpoint;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Manages the public log's origin (its name in signed checkpoints), so that one origin never signs
 * two Merkle roots for the same size. If the database has lost entries, the log continues under a
 * new origin, whose key is published beside the earlier ones.
 */
final class LogOriginTracker {
    private static final Logger LOG = Logger.getLogger(LogOriginTracker.class);
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String site;
    private final LogSigner signer;
    private final Runnable onNewOrigin;
    private volatile @Nullable Checkpoint last;
    private @Nullable String originWithPublishedKeys;
    private boolean isNewOrigin;

    /** {@code onNewOrigin} runs when the first checkpoint of an origin is published. */
    LogOriginTracker(String publicUrl, LogSigner signer, Runnable onNewOrigin) {
        // A key name must not contain a URL scheme, spaces or plus signs.
        site = publicUrl.replaceAll("^\\w+://|/+$|[\\s+]", "");
        this.signer = signer;
        this.onNewOrigin = onNewOrigin;
    }

    /** The size of the last checkpoint that this instance has seen. */
    long size() {
        Checkpoint seen = last;
        return seen == null ? 0 : seen.size();
    }

    /**
     * Checks the head against the last checkpoint that this instance saw, and publishes the keys.
     * If they conflict, as after a failover that lost commits, ends the origin and returns false.
     */
    boolean acceptHead(Connection connection, LogHead head) throws SQLException {
        SignedCheckpoint signed = head.signed();
        if (signed == null) {
            return true;
        }
        Checkpoint seen = last;
        if (seen != null
                && seen.origin().equals(signed.origin())
                && signed.size() <= seen.size()
                && !seen.equals(signed.checkpoint())) {
            LOG.errorf(
                    "The database has lost entries of the public log: it has %d, and %d were signed. The log goes on under a new origin",
                    signed.size(), seen.size());
            LogHeadRows.endOrigin(connection, signed);
            return false;
        }
        last = signed.checkpoint();
        publishKeys(connection, signed.origin(), signed.size());
        return true;
    }

    /** The origin for the next checkpoint. If there is none, creates one and publishes its keys. */
    String resolveOrigin(Connection connection, LogHead head) throws SQLException {
        SignedCheckpoint signed = head.signed();
        isNewOrigin = signed == null;
        if (signed == null) {
            String origin = site + "/log/" + HexFormat.of().toHexDigits(RANDOM.nextInt());
            publishKeys(connection, origin, head.tree().size());
            return origin;
        }
        if (!signed.checkpoint().equals(Checkpoint.of(signed.origin(), head.tree()))) {
            throw new IllegalStateException("The tree in log_head is not that of its checkpoint");
        }
        return signed.origin();
    }

    /** Notes that a checkpoint under the origin from {@link #resolveOrigin} is committed. */
    void recordPublished(Checkpoint checkpoint) {
        last = checkpoint;
        if (isNewOrigin) {
            LOG.infof(
                    "The public log begins as %s, with %d entries",
                    checkpoint.origin(), checkpoint.size());
            onNewOrigin.run();
        }
    }

    private void publishKeys(Connection connection, String origin, long size) throws SQLException {
        if (!origin.equals(originWithPublishedKeys)) {
            LogKeyRows.add(connection, signer.receiptKey(), size);
            LogKeyRows.add(connection, signer.checkpointKey(origin), size);
            originWithPublishedKeys = origin;
        }
    }
}
