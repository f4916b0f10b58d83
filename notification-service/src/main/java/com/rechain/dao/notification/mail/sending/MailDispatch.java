package com.rechain.dao.notification.mail.sending;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.compose.ComposeOutcome;
import com.rechain.dao.notification.mail.compose.MailComposer;
import com.rechain.dao.notification.mail.queue.AttemptedMail;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.queue.MailQueue;
import com.rechain.dao.notification.mail.queue.SendResult;
import com.rechain.dao.notification.mail.render.RenderedMail;
import com.rechain.dao.notification.mail.smtp.MailSender;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jboss.logging.Logger;

/**
 * Sends mails concurrently, one per SMTP connection. The calling thread claims mails, and stores
 * finished results in batches. A slow recipient delays only its own mail.
 */
@ApplicationScoped
class MailDispatch {
    private static final Logger LOG = Logger.getLogger(MailDispatch.class);
    private static final Duration STORE_RETRY_DELAY = Duration.ofMillis(200);

    /** Claiming more would delay urgent mails, and composed texts would become stale. */
    private static final int CLAIMED_PER_CONNECTION = 10;

    /**
     * Uses platform threads: virtual threads are not preempted, so requests would wait behind a
     * whole batch of mails. The batch size limits the number of threads.
     */
    private static final ThreadFactory THREADS =
            Thread.ofPlatform().daemon().name("mail-", 0).factory();

    private final MailQueue queue;
    private final MailComposer composer;
    private final MailSender sender;
    private final MailConfig config;
    private final Clock clock;
    private final Semaphore connections;
    private final int batch;
    private final ComposeConcurrencyLimit composeLimit =
            new ComposeConcurrencyLimit(
                    Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
                    Duration.ofSeconds(1));

    /** Counts the results that pause the queue. Mails claimed before a pause are postponed. */
    private final AtomicInteger pauses = new AtomicInteger();

    MailDispatch(
            MailQueue queue,
            MailComposer composer,
            MailSender sender,
            MailConfig config,
            Clock clock) {
        this.queue = queue;
        this.composer = composer;
        this.sender = sender;
        this.config = config;
        this.clock = clock;
        this.connections = new Semaphore(config.connections(), true);
        this.batch = Math.min(config.batch(), CLAIMED_PER_CONNECTION * config.connections());
    }

    /**
     * Sends mails until there are no more.
     *
     * @param claim claims up to a number of mails; none if nothing is due
     */
    void run(IntFunction<List<ClaimedMail>> claim) throws InterruptedException {
        BlockingQueue<AttemptedMail> results = new LinkedBlockingQueue<>();
        long nextClaimNanos = System.nanoTime();
        boolean warned = false;
        int inFlight = 0;
        try (ExecutorService threads = Executors.newCachedThreadPool(THREADS)) {
            do {
                if (inFlight <= batch / 2 && System.nanoTime() - nextClaimNanos >= 0) {
                    int pausesBefore = pauses.get();
                    List<ClaimedMail> mails = claim.apply(batch - inFlight);
                    Function<ClaimedMail, ComposeOutcome> writer = composer.composerFor(mails);
                    mails.forEach(mail ->
                            threads.execute(
                                    () -> results.add(composeAndSend(mail, writer, pausesBefore))));
                    inFlight += mails.size();
                    if (mails.isEmpty()) {
                        nextClaimNanos = System.nanoTime() + config.every().toNanos();
                    }
                }
                List<AttemptedMail> tried = inFlight > 0 ? awaitResults(results) : List.of();
                if (!tried.isEmpty()) {
                    // Warns only once, because an outage of another service delays all mails.
                    warned = warned || warnOfFailure(tried);
                    store(tried);
                    inFlight -= tried.size();
                }
            } while (inFlight > 0 || System.nanoTime() - nextClaimNanos >= 0);
        }
    }

    private AttemptedMail composeAndSend(
            ClaimedMail mail, Function<ClaimedMail, ComposeOutcome> writer, int pausesBefore) {
        try {
            return switch (composeLimit.runLimited(() -> writer.apply(mail))) {
                case ComposeOutcome.Ready(RenderedMail rendered) ->
                        send(mail, rendered, pausesBefore);
                case ComposeOutcome.NotToBeSent(String why) ->
                        new AttemptedMail(mail, new SendResult.Dropped(why));
            };
        } catch (RuntimeException e) {
            LOG.debugf(e, "Failed to write mail %s", mail.id());
            return new AttemptedMail(mail, new SendResult.Delayed("Failed to write it: " + e));
        }
    }

    private AttemptedMail send(ClaimedMail mail, RenderedMail rendered, int pausesBefore) {
        SendAttempt attempt = new SendAttempt(mail, queue, connections);
        attempt.acquireConnection();
        try {
            SendResult result =
                    pauses.get() == pausesBefore
                            ? sender.send(mail.id(), rendered, attempt)
                            : new SendResult.Postponed("All mail is paused");
            if (result instanceof SendResult.Paused) {
                pauses.incrementAndGet();
            }
            return new AttemptedMail(attempt.mail(), result);
        } finally {
            attempt.releaseConnection();
        }
    }

    /** The finished attempts. Waits for the first one until it is time to claim again. */
    private List<AttemptedMail> awaitResults(BlockingQueue<AttemptedMail> results)
            throws InterruptedException {
        List<AttemptedMail> tried = new ArrayList<>();
        AttemptedMail first = results.poll(config.every().toMillis(), TimeUnit.MILLISECONDS);
        if (first != null) {
            tried.add(first);
            results.drainTo(tried);
        }
        return tried;
    }

    private static boolean warnOfFailure(List<AttemptedMail> tried) {
        for (AttemptedMail one : tried) {
            String why =
                    switch (one.result()) {
                        case SendResult.Delayed delayed -> delayed.why();
                        case SendResult.Rejected rejected -> rejected.why();
                        case SendResult.Sent _,
                                SendResult.Paused _,
                                SendResult.Postponed _,
                                SendResult.Refused _,
                                SendResult.Dropped _ ->
                                null;
                    };
            if (why != null) {
                LOG.warnf("Failed to send mail %s; will retry: %s", one.mail().id(), why);
                return true;
            }
        }
        return false;
    }

    /**
     * Stores the results, retrying until the lease ends. If a result is lost, its mail is sent
     * again after that.
     */
    private void store(List<AttemptedMail> tried) throws InterruptedException {
        Instant leaseEnd = tried.getFirst().mail().claimedUntil();
        while (true) {
            try {
                queue.recordResults(tried);
                return;
            } catch (RuntimeException e) {
                if (!clock.instant().isBefore(leaseEnd)) {
                    LOG.errorf(
                            e,
                            "Failed to store the results of %d mails; they may be sent again",
                            tried.size());
                    return;
                }
                LOG.warnf("Failed to store the results of mails; will retry: %s", e);
            }
            TimeUnit.MILLISECONDS.sleep(STORE_RETRY_DELAY.toMillis());
        }
    }
}
