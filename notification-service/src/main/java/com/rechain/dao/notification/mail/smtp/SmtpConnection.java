package com.rechain.dao.notification.mail.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.queue.SendResult;
import com.rechain.dao.notification.mail.smtp.SmtpFailure.Step;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.URLName;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * One connection to the SMTP server. It issues the commands of a mail itself, to know which of them
 * failed. After a failure it must be discarded.
 */
final class SmtpConnection extends SMTPTransport {
    private static final Logger LOG = Logger.getLogger(SmtpConnection.class);

    private final MailConfig config;
    private final SmtpOAuthTokens tokens;
    private Step step = Step.CONNECT;

    /** The first negative reply in this step. Later ones are only its consequences. */
    private @Nullable String refusal;

    /** Set while the server has a whole mail and has not replied to it. */
    private @Nullable SendListener waiting;

    SmtpConnection(Session session, MailConfig config, SmtpOAuthTokens tokens) {
        super(session, new URLName("smtp", null, -1, null, null, null));
        this.config = config;
        this.tokens = tokens;
    }

    /**
     * Sends a mail, connecting first if needed. Returns empty if the server accepted it.
     *
     * @param knownGoodRecipient a known valid recipient, to test whether a rejection is specific to
     *     this mail's recipient
     */
    synchronized Optional<SmtpFailure> send(
            MimeMail mail, MailAddress knownGoodRecipient, SendListener listener) {
        try {
            if (step == Step.CONNECT) {
                signIn(mail.from());
            }
            sendEnvelope(mail.from(), mail.to());
            sendContent(mail.source(), listener);
            return Optional.empty();
        } catch (MessagingException | IOException e) {
            return Optional.of(failure(e, mail.to(), knownGoodRecipient));
        } finally {
            waiting = null;
        }
    }

    void discard() {
        try {
            close();
        } catch (MessagingException e) {
            LOG.debug("Failed to end an SMTP session", e);
        }
    }

    private void signIn(MailAddress from) throws MessagingException, IOException {
        MailConfig.Server server = config.server();
        if (tokens.isEnabled()) {
            connect(
                    server.host(),
                    server.port(),
                    server.user().orElse(from.text()),
                    tokens.current());
        } else {
            connect(
                    server.host(),
                    server.port(),
                    server.user().orElse(null),
                    server.password().orElse(null));
        }
    }

    private SmtpFailure failure(Exception cause, MailAddress to, MailAddress knownGoodRecipient) {
        boolean replied = refusal != null;
        String text = tokens.withoutSecrets(refusal != null ? refusal : causeOf(cause));
        SmtpFailure failure = new SmtpFailure(step, replied, text, false);
        return step == Step.RECIPIENT && failure.result() instanceof SendResult.Rejected
                ? new SmtpFailure(
                        step, replied, text, lacksUtf8For(to) || wouldAccept(knownGoodRecipient))
                : failure;
    }

    /** Tests a recipient. Nothing is delivered, because the session ends without DATA. */
    private boolean wouldAccept(MailAddress recipient) {
        try {
            sendOrThrow("RCPT TO:<" + recipient.text() + ">");
            return true;
        } catch (MessagingException _) {
            return false;
        }
    }

    private void sendEnvelope(MailAddress from, MailAddress to) throws MessagingException {
        begin(Step.SENDER);
        requireUtf8For(from, "553 5.1.7");
        boolean utf8 = (from.needsUtf8() || to.needsUtf8()) && supportsExtension("SMTPUTF8");
        sendOrThrow("MAIL FROM:<" + from.text() + ">" + (utf8 ? " SMTPUTF8" : ""));
        begin(Step.RECIPIENT);
        requireUtf8For(to, "553 5.1.3");
        sendOrThrow("RCPT TO:<" + to.text() + ">");
    }

    /** Without SMTPUTF8, a server may damage the address instead of refusing it. */
    private void requireUtf8For(MailAddress address, String code) throws MessagingException {
        if (lacksUtf8For(address)) {
            refusal = code + " The local part is not ASCII, and the server does not offer SMTPUTF8";
            throw new MessagingException(refusal);
        }
    }

    private boolean lacksUtf8For(MailAddress address) {
        return address.needsUtf8() && !supportsExtension("SMTPUTF8");
    }

    private void sendContent(byte[] source, SendListener listener)
            throws MessagingException, IOException {
        begin(Step.CONTENT);
        data().write(source);
        if (!listener.mayFinish()) {
            throw new MessagingException("The lease of the mail has ended");
        }
        waiting = listener;
        finishData();
    }

    private void begin(Step next) {
        step = next;
        refusal = null;
    }

    private void sendOrThrow(String line) throws MessagingException {
        if (simpleCommand(line.getBytes(UTF_8)) / 100 != 2) {
            throw new MessagingException(getLastServerResponse());
        }
    }

    @Override
    protected int readServerResponse() throws MessagingException {
        SendListener listener = waiting;
        waiting = null;
        int code = listener == null ? super.readServerResponse() : awaitAcceptance(listener);
        if (code == 334 && tokens.isEnabled()) {
            // Gmail explains a refused token only after an empty line; the library sends none.
            sendCommand("");
            code = super.readServerResponse();
        }
        if (code >= 400 && refusal == null) {
            refusal = getLastServerResponse();
        }
        return code;
    }

    /** Waits through several timeouts, because a retry could deliver the mail twice. */
    private int awaitAcceptance(SendListener listener) throws MessagingException {
        for (long timeoutsLeft = config.acceptTimeout().dividedBy(config.timeout());
                ;
                timeoutsLeft--) {
            try {
                return super.readServerResponse();
            } catch (MessagingException e) {
                if (timeoutsLeft <= 1 || !(e.getCause() instanceof SocketTimeoutException)) {
                    throw e;
                }
                listener.stillWaiting();
            }
        }
    }

    /**
     * The library offers CRAM-MD5 only through SASL, which would then replace the other methods.
     */
    @Override
    protected boolean ehlo(String name) throws MessagingException {
        boolean accepted = super.ehlo(name);
        setSASLEnabled(
                !tokens.isEnabled()
                        && supportsAuthentication("CRAM-MD5")
                        && !supportsAuthentication("LOGIN")
                        && !supportsAuthentication("PLAIN"));
        return accepted;
    }

    private static String causeOf(Exception failure) {
        String message = String.valueOf(failure.getMessage());
        return failure.getCause() == null
                ? message.replace("[EOF]", "The server closed the connection")
                : message + ": " + failure.getCause();
    }
}
