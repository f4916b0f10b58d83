package com.rechain.dao.test.stored;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.statement.StatementsWithId;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The columns of a schema that hold ids of people, such as {@code passkey.account_id}. They are
 * found in the database, so tests of personal data also cover tables that are added later.
 */
public final class PersonColumns {
    private static final String IDS =
            """
            SELECT table_name, column_name FROM information_schema.columns
            WHERE table_schema = DATABASE() AND column_type = 'binary(16)'\
            """;

    // Any id column not listed here counts as a person's id, so no new one is overlooked.
    private static final Set<String> NAMES_OF_OTHER_IDS =
            Set.of(
                    "id",
                    "amendment_id",
                    "comment_id",
                    "corrected_to",
                    "delivery_id",
                    "event_id",
                    "execution_id",
                    "home_space_id",
                    "item_id",
                    "lease_owner",
                    "link_id",
                    "mail_id",
                    "meeting_id",
                    "nonce",
                    "parent_id",
                    "proposal_id",
                    "read_until",
                    "reading_id",
                    "runoff_of",
                    "runoff_proposal_id",
                    "session_id",
                    "space_id",
                    "subject_id",
                    "token_id",
                    "told_until",
                    "votes_read_until",
                    "webhook_id");

    // Ignored, because their rows are deleted within a day.
    private static final Set<String> TABLES_OF_THE_PLATFORM =
            Set.of("idempotency_key", "inbox", "outbox");

    private static final Pattern CHANGE = Pattern.compile("(?i)(delete|update)\\b.*");

    private final SortedSet<String> all;

    PersonColumns(Collection<String> all) {
        this.all = new TreeSet<>(all);
    }

    /** Finds the columns of the schema that {@code connection} uses. */
    public static PersonColumns of(Connection connection) throws SQLException {
        Set<String> found = new TreeSet<>();
        try (PreparedStatement columns = connection.prepareStatement(IDS);
                ResultSet column = columns.executeQuery()) {
            while (column.next()) {
                String table = column.getString(1).toLowerCase(Locale.ROOT);
                String name = column.getString(2).toLowerCase(Locale.ROOT);
                if (!TABLES_OF_THE_PLATFORM.contains(table) && !NAMES_OF_OTHER_IDS.contains(name)) {
                    found.add(table + "." + name);
                }
            }
        }
        return new PersonColumns(found);
    }

    /** Asserts that the export of a person's data reads all columns but the exceptions. */
    public void assertArchived(BackingServices backing, UUID person, Set<?>... exceptions) {
        List<String> reads =
                StatementsWithId.during(
                        person,
                        () ->
                                given().header(
                                                "Dao-Internal-Secret",
                                                backing.secrets().value("internal"))
                                        .get("/internal/v1/people/{id}/data", person)
                                        .then()
                                        .statusCode(200));

        assertThat(unusedBy(reads))
                .as("implement PersonalData for new tables: docs/personal-data.md")
                .isSubsetOf(existing(exceptions));
    }

    /**
     * Asserts that closing an account deletes or updates the rows that refer to the person, in all
     * columns but the exceptions.
     */
    public void assertRemoved(UUID person, Runnable closing, Set<?>... exceptions) {
        List<String> changes = StatementsWithId.during(person, closing);

        assertThat(unchangedBy(changes))
                .as(
                        "remove the data in new tables when an account is closed: docs/personal-data.md")
                .isSubsetOf(existing(exceptions));
    }

    public SortedSet<String> all() {
        return all;
    }

    /** The columns that none of {@code statements} uses. */
    public SortedSet<String> unusedBy(Collection<String> statements) {
        return all.stream()
                .filter(column -> statements.stream().noneMatch(uses(column).asPredicate()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The columns that no DELETE or UPDATE among {@code statements} uses. */
    public SortedSet<String> unchangedBy(Collection<String> statements) {
        return unusedBy(statements.stream().filter(CHANGE.asMatchPredicate()).toList());
    }

    private List<String> existing(Set<?>... exceptions) {
        List<String> columns =
                Stream.of(exceptions).flatMap(Set::stream).map(Object::toString).toList();
        assertThat(columns).as("exceptions").isSubsetOf(all);
        return columns;
    }

    private static Pattern uses(String column) {
        int dot = column.indexOf('.');
        return Pattern.compile(
                "(?i)(?=.*\\b%s\\b).*\\b%s\\b"
                        .formatted(column.substring(0, dot), column.substring(dot + 1)));
    }
}
