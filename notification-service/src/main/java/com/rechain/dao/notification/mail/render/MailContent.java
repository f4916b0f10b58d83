package com.rechain.dao.notification.mail.render;

import com.rechain.dao.notification.mail.voteresult.ScoreLine;
import com.rechain.dao.platform.domain.userservice.Contact;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The texts of a mail, in one language.
 *
 * @param name the name in the greeting; null for a mail without greeting
 * @param space the name of the space that the whole mail is about; null if there is none
 * @param items one, or several in a summary
 * @param code a code that the reader can enter instead of pressing the button; may be null
 */
public record MailContent(
        @Nullable String name,
        @Nullable String space,
        String subject,
        List<Item> items,
        @Nullable String code) {

    /** A mail about one thing, with its title as the subject. */
    public static MailContent of(@Nullable String space, Item item) {
        return new MailContent(null, space, item.title(), List.of(item), null);
    }

    /** Adds the reader's name if the mail address is shared, to show whose mail it is. */
    public MailContent addressedTo(Contact reader) {
        String whose = reader.displayName();
        return reader.sharesAddress()
                ? new MailContent(whose, space, whose + " · " + subject, items, code)
                : this;
    }

    /**
     * One piece of news in a mail.
     *
     * @param title the text for the subject line
     * @param heading may be empty
     * @param lead the short text above the button
     * @param details text below the button, where it cannot push the button off the screen
     * @param notes the small print at the end of the mail
     */
    public record Item(
            String title,
            String heading,
            List<String> lead,
            @Nullable Link button,
            List<String> details,
            List<ScoreLine> scores,
            List<String> notes) {
        /** A further part of a mail whose first item has the title and the button. */
        public static Item section(
                String heading, List<String> lead, List<String> details, List<ScoreLine> scores) {
            return new Item("", heading, lead, null, details, scores, List.of());
        }

        /** This item with the name of its space, for a summary of several spaces. */
        public Item in(@Nullable String space) {
            if (space == null) {
                return this;
            }
            return new Item(
                    title,
                    heading.isEmpty() ? space : space + " · " + heading,
                    lead,
                    button,
                    details,
                    scores,
                    notes);
        }

        Map<String, Object> values() {
            return Map.of(
                    "heading",
                    heading,
                    "lead",
                    lead,
                    "button",
                    button == null ? "" : button.text(),
                    "url",
                    button == null ? "" : button.url(),
                    "details",
                    details,
                    "scores",
                    scores.stream().map(Item::row).toList());
        }

        private static Map<String, Object> row(ScoreLine line) {
            return Map.of("label", line.label(), "score", line.score(), "won", line.won());
        }
    }

    /** A link with its text. */
    public record Link(String text, String url) {}
}
