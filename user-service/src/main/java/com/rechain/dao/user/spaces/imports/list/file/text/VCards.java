package com.rechain.dao.user.spaces.imports.list.file.text;

import com.rechain.dao.user.spaces.imports.list.file.ListFileErrors;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import ezvcard.VCard;
import ezvcard.io.text.VCardReader;
import ezvcard.parameter.EmailType;
import ezvcard.property.Email;
import ezvcard.property.Language;
import ezvcard.property.StructuredName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads contacts (vCard 2.1 to 4.0) as a table of names, emails and languages. */
final class VCards {
    private static final Pattern BEGIN =
            Pattern.compile("\\s*BEGIN:VCARD", Pattern.CASE_INSENSITIVE);

    // Concatenated files keep their byte-order marks, and may lack their last line break.
    private static final Pattern CARD_BOUNDARY =
            Pattern.compile("(?i)END:VCARD[\\s\\uFEFF]*+(?=BEGIN:VCARD)");

    private VCards() {}

    static boolean areIn(String text) {
        return BEGIN.matcher(text).lookingAt();
    }

    static List<Row> read(String text) {
        RowCollector rows = new RowCollector();
        rows.add(0, List.of("name", "email", "language"));
        try (VCardReader cards =
                new VCardReader(CARD_BOUNDARY.matcher(text.strip()).replaceAll("END:VCARD\r\n"))) {
            cards.setDefaultQuotedPrintableCharset(StandardCharsets.UTF_8);
            int number = 1;
            for (VCard card = cards.readNext(); card != null; card = cards.readNext()) {
                String language =
                        card.getLanguages().stream().findFirst().map(Language::getValue).orElse("");
                if (!isGroup(card)) {
                    rows.add(number, List.of(name(card), address(card), language, remarks(card)));
                }
                number++;
            }
        } catch (IOException _) {
            throw ListFileErrors.damaged();
        }
        return rows.rows();
    }

    private static boolean isGroup(VCard card) {
        var ofApple = card.getExtendedProperty("X-ADDRESSBOOKSERVER-KIND");
        return card.getEmails().isEmpty()
                && ((card.getKind() != null && card.getKind().isGroup())
                        || (ofApple != null && "group".equalsIgnoreCase(ofApple.getValue())));
    }

    /** Notes and categories may say that someone has left. */
    private static String remarks(VCard card) {
        return Stream.concat(
                        card.getNotes().stream().map(note -> orEmpty(note.getValue())),
                        card.getCategoriesList().stream().flatMap(all -> all.getValues().stream()))
                .collect(Collectors.joining(", "));
    }

    private static String name(VCard card) {
        String shown =
                card.getFormattedName() == null ? "" : orEmpty(card.getFormattedName().getValue());
        StructuredName parts = card.getStructuredName();
        return shown.isBlank() && parts != null
                ? orEmpty(parts.getGiven()) + " " + orEmpty(parts.getFamily())
                : shown;
    }

    /** The preferred email address, or else the first. */
    private static String address(VCard card) {
        return card.getEmails().stream()
                .filter(email -> !orEmpty(email.getValue()).isBlank())
                .min(Comparator.comparing(VCards::preference))
                .map(Email::getValue)
                .orElse("");
    }

    private static int preference(Email email) {
        boolean isPreferred =
                email.getTypes().contains(EmailType.PREF) || "1".equals(email.getParameter("PREF"));
        return isPreferred ? 0 : 1;
    }

    private static String orEmpty(@Nullable String text) {
        return Objects.requireNonNullElse(text, "");
    }
}
