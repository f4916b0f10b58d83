package com.rechain.dao.devstack.mail;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The pages of the mail catcher as HTML. */
final class MailHtml {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("d MMM HH:mm:ss", Locale.ENGLISH)
                    .withZone(ZoneId.systemDefault());

    private static final Pattern HEAD = Pattern.compile("(?i)<head(\\s[^>]*)?>");

    /** Opens links in a new tab, because most pages refuse to be shown in a frame. */
    private static final String NEW_TAB = "<base target=\"_blank\">";

    private static final String PAGE_TEMPLATE =
            """
            <!doctype html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>%s</title>
            %s
            <style>
            :root { color-scheme: light dark; }
            body { font: 1rem/1.5 system-ui, sans-serif; max-width: 60rem; margin: 0 auto; padding: 1rem; }
            table { width: 100%%; border-collapse: collapse; }
            th, td { padding: .4rem .8rem .4rem 0; text-align: start; vertical-align: top; overflow-wrap: anywhere; }
            tr { border-bottom: 1px solid #8886; }
            td:first-child { white-space: nowrap; }
            pre { white-space: pre-wrap; overflow-wrap: anywhere; }
            iframe { width: 100%%; height: 70vh; border: 1px solid #8886; background: white; color-scheme: light; }
            </style>
            </head>
            <body>
            %s
            </body>
            </html>
            """;

    private MailHtml() {}

    /** The list of mails, which reloads itself. */
    static String list(List<CaughtMail> mails, int received) {
        String rows = mails.stream().map(MailHtml::row).collect(Collectors.joining("\n"));
        String table =
                mails.isEmpty()
                        ? "<p>No mail yet.</p>"
                        : """
                        <table>
                        <thead><tr><th scope="col">Received</th><th scope="col">To</th><th scope="col">Subject</th></tr></thead>
                        <tbody>
                        %s
                        </tbody>
                        </table>\
                        """
                                .formatted(rows);
        String body =
                """
                <h1>Mail of this platform</h1>
                <p>Received since the start: %d. None of it leaves this machine. This page reloads every 5 seconds.</p>
                %s\
                """
                        .formatted(received, table);
        return PAGE_TEMPLATE.formatted("Mail", "<meta http-equiv=\"refresh\" content=\"5\">", body);
    }

    /** One mail: its content as HTML and as text, and its headers. */
    static String mail(CaughtMail mail) {
        String html =
                mail.html().isEmpty()
                        ? ""
                        : """
                        <h2>HTML</h2>
                        <iframe sandbox="allow-popups allow-popups-to-escape-sandbox" src="/mails/%d/html" title="The mail as HTML"></iframe>\
                        """
                                .formatted(mail.number());
        String body =
                """
                <p><a href="/">All mail</a></p>
                <h1>%s</h1>
                <p>From %s to %s, %s</p>
                %s
                <h2>Text</h2>
                <pre>%s</pre>
                <h2>Headers</h2>
                <pre>%s</pre>\
                """
                        .formatted(
                                subject(mail),
                                escaped(mail.from()),
                                escaped(String.join(", ", mail.to())),
                                TIME.format(mail.receivedAt()),
                                html,
                                mail.text().isEmpty() ? "(none)" : escaped(mail.text()),
                                escaped(mail.headers()));
        return PAGE_TEMPLATE.formatted(subject(mail), "", body);
    }

    /** A mail's HTML body for the iframe, with links set to open in a new tab. */
    static String framed(CaughtMail mail) {
        return HEAD.matcher(mail.html()).find()
                ? HEAD.matcher(mail.html()).replaceFirst("$0" + NEW_TAB)
                : NEW_TAB + mail.html();
    }

    static String missing() {
        String body =
                """
                <h1>There is no such mail</h1>
                <p>Only the newest mails are kept, and none after a restart. <a href="/">All mail</a></p>\
                """;
        return PAGE_TEMPLATE.formatted("Not found", "", body);
    }

    private static String row(CaughtMail mail) {
        return """
        <tr><td>%s</td><td>%s</td><td><a href="/mails/%d">%s</a></td></tr>\
        """
                .formatted(
                        TIME.format(mail.receivedAt()),
                        escaped(String.join(", ", mail.to())),
                        mail.number(),
                        subject(mail));
    }

    private static String subject(CaughtMail mail) {
        return mail.subject().isBlank() ? "(no subject)" : escaped(mail.subject());
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
