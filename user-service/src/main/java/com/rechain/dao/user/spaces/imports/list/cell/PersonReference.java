package com.rechain.dao.user.spaces.imports.list.cell;

import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The id, handle or email address by which an uploaded list identifies a person.
 *
 * @param value normalized for comparison in the database
 */
public record PersonReference(Kind kind, String value) {
    /** The ways to name a person. */
    public enum Kind {
        USER_ID("userId", "id", "01890a5d-ac96-774b-bcce-b302099a8057"),
        HANDLE("handle", "handle", "ada"),
        EMAIL("email", "email_key", "ada@example.org");

        private final String field;
        private final String column;
        private final String example;

        Kind(String field, String column, String example) {
            this.field = field;
            this.column = column;
            this.example = example;
        }

        /** The name of the column in CSV and of the field in JSON. */
        public String field() {
            return field;
        }

        /** The column of the {@code account} table that holds the value. */
        public String column() {
            return column;
        }

        public String example() {
            return example;
        }

        /** Converts a value to the type of its {@link #column}, for an SQL parameter. */
        public Object toParameter(String value) {
            return this == USER_ID ? UUID.fromString(value) : value;
        }
    }

    /** The reference in {@code text}; empty if the text does not have the form of this kind. */
    public static Optional<PersonReference> parse(Kind kind, String text) {
        Optional<String> value =
                switch (kind) {
                    case USER_ID -> uuid(text);
                    case HANDLE -> Handle.parse(text).map(Handle::text);
                    case EMAIL -> EmailAddress.parse(text).map(EmailAddress::key);
                };
        return value.map(v -> new PersonReference(kind, v));
    }

    /** The alternative spellings of an email address; empty for ids and handles. */
    public Set<String> otherValues() {
        return kind == Kind.EMAIL
                ? EmailAddress.parse(value).map(EmailAddress::otherKeys).orElse(Set.of())
                : Set.of();
    }

    private static Optional<String> uuid(String text) {
        try {
            return text.length() == 36
                    ? Optional.of(UUID.fromString(text).toString())
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
