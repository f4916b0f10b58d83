package com.rechain.dao.user.identity.oidc.page;

import com.rechain.dao.tally.json.Sha256;
import io.quarkus.qute.Engine;
import io.quarkus.qute.HtmlEscaper;
import io.quarkus.qute.RawString;
import io.quarkus.qute.Template;
import io.quarkus.qute.TemplateInstance;
import io.quarkus.qute.Variant;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/** Renders the OpenID Connect callback pages as HTML. They have no scripts and load nothing. */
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

    private static final Template PAGE = load();

    private final PageTexts texts;

    public PageHtml(PageTexts texts) {
        this.texts = texts;
    }

    /** A page with only a title and a message. */
    public String notice(String title, String text) {
        return page(title, text).data("form", false).render();
    }

    /**
     * A page with one button.
     *
     * @param keyPrefix the key prefix of its texts
     * @param provider the name that replaces {@code {provider}} in the text
     */
    public String form(String keyPrefix, String provider) {
        String[] around = texts.get(keyPrefix + ".text").split("\\{provider}", 2);
        return page(texts.get(keyPrefix + ".title"), around[0])
                .data("form", true)
                .data("provider", provider)
                .data("rest", around[1])
                .data("button", texts.get(keyPrefix + ".button"))
                .render();
    }

    private TemplateInstance page(String title, String text) {
        return PAGE.data("language", texts.language())
                .data("direction", texts.direction())
                .data("style", new RawString(STYLE))
                .data("title", title)
                .data("text", text);
    }

    private static Template load() {
        try (InputStream in =
                Objects.requireNonNull(PageHtml.class.getResourceAsStream("page.html"))) {
            return Engine.builder()
                    .addDefaults()
                    .addResultMapper(new HtmlEscaper(List.of(Variant.TEXT_HTML)))
                    .build()
                    .parse(
                            new String(in.readAllBytes(), StandardCharsets.UTF_8),
                            Variant.forContentType(Variant.TEXT_HTML));
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read page.html", e);
        }
    }
}
