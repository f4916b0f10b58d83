package com.rechain.dao.notification.mail;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;

/** The configuration of mail: {@code dao.mail.*}. The SMTP server is {@code quarkus.mailer.*}. */
@ConfigMapping(prefix = "dao.mail")
public interface MailConfig {
    /** Whether mails are sent. If not, they are dropped, and the app still shows all news. */
    @WithDefault("false")
    boolean enabled();

    /**
     * The address in {@code From}, also with a name: {@code Our coop <votes@example.org>}. Without
     * one, mails have the name of the platform. Mails about a space have "Space via" before it.
     */
    @WithDefault("no-reply@localhost")
    String from();

    /**
     * The path of the page of a proposal, with <code>{id}</code> for its id. By default, it is the
     * page of the web app. With another one, mails have no personal links to ballots.
     */
    Optional<String> proposalPath();

    /** How often each instance looks for mails that are due. */
    @WithDefault("1s")
    Duration every();

    /** How many mails an instance claims at once. */
    @Min(2)
    @Max(1_000)
    @WithDefault("200")
    int batch();

    /** How many mails an instance sends at the same time, each over a connection of its own. */
    @Min(1)
    @Max(200)
    @WithDefault("20")
    int connections();

    /**
     * How long an instance reserves the mails that it sends. Must be longer than the timeout: a
     * mail that cannot be sent in time is left to the next try.
     */
    @WithDefault("2m")
    Duration lease();

    /** How long the SMTP server may take to accept a mail. */
    @WithDefault("30s")
    Duration timeout();

    /** The pause after the first failure. It doubles with each one. */
    @WithDefault("30s")
    Duration firstPause();

    /** The longest pause between two tries. */
    @WithDefault("1h")
    Duration longestPause();

    /** How long a mail is tried before it is given up. */
    @WithDefault("P2D")
    Duration giveUpAfter();

    /** How long mails are kept after they were sent or given up. */
    @WithDefault("P30D")
    Duration kept();
}
