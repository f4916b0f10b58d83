package com.rechain.dao.notification.mail.sending;

import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.queue.MailQueue;
import com.rechain.dao.notification.mail.smtp.SendListener;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jboss.logging.Logger;

/** Holds a mail's lease and its SMTP connection permit during one send attempt. */
final class SendAttempt implements SendListener {
    private static final Logger LOG = Logger.getLogger(SendAttempt.class);

    private final MailQueue queue;
    private final Semaphore connections;
    private ClaimedMail mail;
    private boolean connected;

    SendAttempt(ClaimedMail mail, MailQueue queue, Semaphore connections) {
        this.mail = mail;
        this.queue = queue;
        this.connections = connections;
    }

    /** The mail with its current lease. */
    ClaimedMail mail() {
        return mail;
    }

    void acquireConnection() {
        connections.acquireUninterruptibly();
        connected = true;
    }

    void releaseConnection() {
        if (connected) {
            connected = false;
            connections.release();
        }
    }

    /** Extends the lease if needed. False if that fails: another instance may send the mail. */
    @Override
    public boolean mayFinish() {
        try {
            Optional<ClaimedMail> kept = queue.keepLease(mail);
            mail = kept.orElse(mail);
            return kept.isPresent();
        } catch (RuntimeException e) {
            LOG.warnf("Failed to extend the lease of mail %s: %s", mail.id(), e);
            return false;
        }
    }

    /** Releases the permit, so that other mails do not wait for a possibly dead connection. */
    @Override
    public void stillWaiting() {
        releaseConnection();
        if (!mayFinish()) {
            LOG.warnf("The SMTP server is slow to accept mail %s; it may arrive twice", mail.id());
        }
    }
}
