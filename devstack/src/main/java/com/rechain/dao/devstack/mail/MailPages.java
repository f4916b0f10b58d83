package com.rechain.dao.devstack.mail;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the caught mails. {@code /} lists them, {@code /mails/<number>} shows one, and {@code
 * /mails.json} returns all as JSON. There, {@code ?to=<address>} filters by recipient and {@code
 * ?after=<number>} returns only later mails.
 */
final class MailPages implements HttpHandler {
    private static final String HTML = "text/html; charset=utf-8";
    private static final String PAGE_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; frame-src 'self'; base-uri 'none'";

    /** The CSP for a mail's HTML: no scripts, no remote content; links may open new tabs. */
    private static final String MAIL_POLICY =
            "sandbox allow-popups allow-popups-to-escape-sandbox; default-src 'none';"
                    + " style-src 'unsafe-inline'; img-src data:";

    private static final Pattern MAIL = Pattern.compile("/mails/(\\d{1,9})(/html)?");
    private static final String RECIPIENT = "to=";
    private static final Pattern AFTER = Pattern.compile("after=(\\d{1,9})");

    private final Mailbox mailbox;

    MailPages(Mailbox mailbox) {
        this.mailbox = mailbox;
    }

    /** A response; {@code policy} is its Content-Security-Policy. */
    record Reply(int status, String type, String policy, String body) {}

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String query = Optional.ofNullable(exchange.getRequestURI().getRawQuery()).orElse("");
            Reply reply = reply(exchange.getRequestURI().getPath(), query);
            exchange.getResponseHeaders().set("Content-Type", reply.type());
            exchange.getResponseHeaders().set("Content-Security-Policy", reply.policy());
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(reply.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    Reply reply(String path, String query) {
        if (path.equals("/")) {
            return page(MailHtml.list(mailbox.newestFirst(), mailbox.received()));
        }
        if (path.equals("/mails.json")) {
            return new Reply(200, "application/json", PAGE_POLICY, json(query));
        }
        Matcher mail = MAIL.matcher(path);
        if (!mail.matches()) {
            return missing();
        }
        int number = Integer.parseInt(mail.group(1));
        Function<CaughtMail, Reply> view =
                mail.group(2) == null
                        ? found -> page(MailHtml.mail(found))
                        : found -> new Reply(200, HTML, MAIL_POLICY, MailHtml.framed(found));
        return mailbox.find(number).map(view).orElseGet(MailPages::missing);
    }

    private String json(String query) {
        return MailJson.of(mailbox.newestFirst().stream().filter(filterOf(query)).toList());
    }

    private static Predicate<CaughtMail> filterOf(String query) {
        if (query.startsWith(RECIPIENT)) {
            String address =
                    URLDecoder.decode(query.substring(RECIPIENT.length()), StandardCharsets.UTF_8);
            return mail -> mail.isFor(address);
        }
        Matcher after = AFTER.matcher(query);
        int last = after.matches() ? Integer.parseInt(after.group(1)) : 0;
        return mail -> mail.number() > last;
    }

    private static Reply page(String html) {
        return new Reply(200, HTML, PAGE_POLICY, html);
    }

    private static Reply missing() {
        return new Reply(404, HTML, PAGE_POLICY, MailHtml.missing());
    }
}
