package com.rechain.dao.user.oidc.page;

import com.rechain.dao.tally.json.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/** Writes small pages as HTML. They have no scripts and load nothing. */
public final class PageHtml {
    private static final String STYLE =
            "body{font:1.125rem/1.5 system-ui,sans-serif;max-width:32rem;margin:3rem auto;padding:0 1rem;"
                    + "color:#1a1a1a;background:#fff}h1{font-size:1.5rem}"
                    + "button{font:inherit;padding:.75rem 1.5rem;border:0;border-radius:.25rem;color:#fff;"
                    + "background:#0b57d0;cursor:pointer}"
                    + "@media(prefers-color-scheme:dark){body{color:#eee;background:#1a1a1a}"
                    + "button{color:#1a1a1a;background:#a8c7fa}}";

    /** Allows this style sheet and the form, and nothing else. */
    static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; style-src 'sha256-"
                    + Base64.getEncoder()
                            .encodeToString(Sha256.of(STYLE.getBytes(StandardCharsets.UTF_8)))
                    + "'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

    private final PageTexts texts;

    public PageHtml(PageTexts texts) {
        this.texts = texts;
    }

    /** A page that tells something. */
    public String notice(String title, String text) {
        return page(title, "<p>" + escape(text) + "</p>");
    }

    /**
     * A page with one button.
     *
     * @param kind what the keys of its texts begin with
     * @param words the values of the placeholders in the text
     */
    public String form(String kind, Map<String, String> words) {
        // Without an action, the form goes to the address of the page.
        return page(
                texts.get(kind + ".title"),
                "<p>%s</p><form method=\"post\"><button name=\"confirm\" value=\"yes\">%s</button></form>"
                        .formatted(
                                filled(texts.get(kind + ".text"), words),
                                escape(texts.get(kind + ".button"))));
    }

    /**
     * A whole page.
     *
     * @param title plain text
     * @param body HTML
     */
    private String page(String title, String body) {
        return "<!doctype html><html lang=\"%s\" dir=\"%s\"><head><meta charset=\"utf-8\">"
                        .formatted(texts.language(), texts.direction())
                + "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">"
                + "<meta name=\"robots\" content=\"noindex\"><title>"
                + escape(title)
                + "</title><style>"
                + STYLE
                + "</style></head><body><main><h1>"
                + escape(title)
                + "</h1>"
                + body
                + "</main></body></html>";
    }

    /** Isolates each word, so that it cannot change the direction of the text around it. */
    private static String filled(String text, Map<String, String> words) {
        String filled = escape(text);
        for (Map.Entry<String, String> word : words.entrySet()) {
            filled =
                    filled.replace(
                            "{" + word.getKey() + "}",
                            "<bdi>" + escape(word.getValue()).replace("{", "&#123;") + "</bdi>");
        }
        return filled;
    }

    /** Plain text as HTML. */
    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
