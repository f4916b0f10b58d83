package com.rechain.dao.notification.mail.render;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.phrase.Templates;
import com.rechain.dao.notification.mail.render.MailContent.Item;
import com.rechain.dao.platform.brand.BrandConfig;
import com.rechain.dao.platform.brand.BrandName;
import com.rechain.dao.platform.brand.ButtonColors;
import com.rechain.dao.platform.brand.Rgb;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Renders a mail as text and as HTML, with the name and the colour of the web app. */
@ApplicationScoped
public class MailRenderer {
    /** The web app's default brand colour. */
    private static final Rgb DEFAULT_COLOR = Rgb.of("#17594a");

    private final Phrases phrases;
    private final Templates templates;
    private final String platform;
    private final ButtonColors button;

    public MailRenderer(Phrases phrases, Templates templates, BrandConfig brand) {
        this.phrases = phrases;
        this.templates = templates;
        this.platform = brand.name().orElse(BrandName.DEFAULT).text();
        this.button = ButtonColors.of(brand.color().orElse(DEFAULT_COLOR));
    }

    /** Synchronized, so that a batch of mails uses one CPU and leaves the others to requests. */
    public synchronized RenderedMail write(
            String address,
            Language language,
            MailContent content,
            @Nullable String unsubscribeUrl) {
        Map<String, Object> values = values(language, content);
        values.put("unsubscribe", phrases.text(language, "footer.unsubscribe"));
        values.put("unsubscribeUrl", Objects.requireNonNullElse(unsubscribeUrl, ""));
        String space = content.space();
        return new RenderedMail(
                address,
                space == null ? "" : space + " " + phrases.text(language, "sender.via"),
                oneLine(content.subject()),
                templates.fill("mail.txt", "mail", values),
                templates.fill("mail.html", "mail", values),
                unsubscribeUrl);
    }

    private Map<String, Object> values(Language language, MailContent content) {
        Map<String, Object> values = new HashMap<>();
        String name = content.name();
        values.put("subject", content.subject());
        values.put("header", Objects.requireNonNullElse(content.space(), platform));
        values.put("language", language.code());
        values.put("direction", language.direction());
        values.put("platform", platform);
        values.put("buttonColor", button.fill());
        values.put("buttonTextColor", button.text());
        values.put(
                "greeting",
                name == null ? "" : phrases.text(language, "hello", Map.of("name", name)));
        values.put("items", content.items().stream().map(Item::values).toList());
        values.put("code", Objects.requireNonNullElse(content.code(), ""));
        values.put("codeLabel", phrases.text(language, "mail.code"));
        values.put(
                "notes",
                content.items().stream()
                        .flatMap(item -> item.notes().stream())
                        .distinct()
                        .toList());
        return values;
    }

    /** Replaces line breaks, which would let a subject inject another header. */
    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cntrl}+", " ").strip();
    }
}
