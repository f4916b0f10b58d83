package com.rechain.dao.notification.mail.meeting.compose;

import com.rechain.dao.notification.mail.meeting.AgendaItemPlainText;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.render.MailContent.Item;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the agenda section of a meeting's invitation mail: all titles, and then the text,
 * candidates and documents of each item.
 */
record MeetingAgendaText(MeetingMailText mail) {
    private static final List<String> STANDARD_CHOICES = List.of("For", "Against", "Abstain");

    /** The items as they were in the notice, even if the mail is sent late. */
    List<Item> sections() {
        List<MeetingItem> itemsInNotice =
                mail.facts().meeting().items().stream().filter(MeetingItem::inNotice).toList();
        List<Item> sections = new ArrayList<>();
        sections.add(
                Item.section(
                        mail.text("meeting.agenda"),
                        List.of(),
                        itemsInNotice.stream().map(this::title).toList(),
                        List.of()));
        for (MeetingItem item : itemsInNotice) {
            List<String> lines = lines(item);
            if (!lines.isEmpty()) {
                sections.add(Item.section(title(item), List.of(), lines, List.of()));
            }
        }
        return sections;
    }

    private String title(MeetingItem item) {
        return mail.numbered(item, item.firstText());
    }

    private List<String> lines(MeetingItem item) {
        List<String> lines = new ArrayList<>();
        AgendaItemPlainText wording = mail.facts().wordings().get(item.id());
        if (wording != null) {
            wording.lines().forEach(line -> lines.add(Phrases.isolated(mail.language(), line)));
            if (wording.isCut()) {
                lines.add(mail.text("meeting.more"));
            }
            wording.documents()
                    .forEach(file -> lines.add(mail.text("meeting.document", "file", file)));
        }
        List<String> choices = item.firstText().choices();
        if (!STANDARD_CHOICES.containsAll(choices)) {
            lines.add(mail.text("meeting.choices", "names", String.join(" · ", choices)));
        }
        return lines;
    }
}
