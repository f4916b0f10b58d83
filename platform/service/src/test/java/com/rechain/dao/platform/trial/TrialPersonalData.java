package com.rechain.dao.platform.trial;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.domain.personaldata.PersonalDataRemoval;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The notes of a person, whose titles begin with the person's id. A title that ends with {@code
 * fails} makes the document fail.
 */
@ApplicationScoped
public class TrialPersonalData implements PersonalData, PersonalDataRemoval {
    /** More than fits into the buffers between the service and its caller. */
    public static final String LONG_TEXT = "x".repeat(200_000);

    private static final String NOTES =
            "SELECT title FROM note WHERE title LIKE CONCAT(?, '%') AND title > ? ORDER BY title"
                    + " LIMIT 2";

    private final List<String> events = new CopyOnWriteArrayList<>();

    /** The removals, as {@code removed} or {@code ended} with the id of the person. */
    public List<String> events() {
        return List.copyOf(events);
    }

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.value("person", personId);
        document.list(
                "notes",
                notes(personId),
                (title, entry) -> {
                    if (title.endsWith("fails")) {
                        throw new IllegalStateException("The note cannot be read");
                    }
                    entry.value("title", title);
                    entry.value("text", LONG_TEXT);
                    entry.list("itself", notes(personId, title));
                });
    }

    @Override
    public void remove(UUID personId) {
        events.add("removed " + personId);
    }

    @Override
    public void endAccess(UUID personId) {
        events.add("ended " + personId);
    }

    private static PageQuery<String> notes(UUID personId) {
        return (connection, last) ->
                Sql.of(NOTES, personId.toString(), last == null ? "" : last)
                        .list(connection, row -> row.getString(1));
    }

    /** A list with one entry. */
    private static PageQuery<Title> notes(UUID personId, String title) {
        return (connection, last) ->
                last == null
                        ? Sql.of("SELECT title FROM note WHERE title = ?", title)
                                .list(connection, row -> new Title(personId, row.getString(1)))
                        : List.of();
    }

    /** An entry without a writer of its own. */
    public record Title(UUID person, String title) {}
}
