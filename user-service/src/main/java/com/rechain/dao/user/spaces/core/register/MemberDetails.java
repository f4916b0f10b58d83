package com.rechain.dao.user.spaces.core.register;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.PlainText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The member number and postal address of a member or invitee. In an update, null keeps a value and
 * an empty text removes it. In a read, null means that the value is missing.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MemberDetails(
        @Schema(examples = "0042", maxLength = MAX_NUMBER) @PlainText(max = MAX_NUMBER)
                @Nullable String number,
        @Schema(
                        examples = "Lindenweg 4\n12345 Neustadt",
                        maxLength = MAX_ADDRESS,
                        description = "Up to 5 lines, without the name")
                @PlainText(max = MAX_ADDRESS, lines = true)
                @Nullable String postalAddress) {

    public static final int MAX_NUMBER = 40;
    public static final int MAX_ADDRESS = 300;

    /** The window of an envelope shows six lines, and the name takes one. */
    private static final int MAX_LINES = 5;

    public static final MemberDetails NONE = new MemberDetails(null, null);

    /** Normalizes both fields and drops empty lines. Extra lines are joined to the fifth. */
    public MemberDetails {
        number = number == null ? null : WrittenText.cleanLine(number);
        postalAddress = postalAddress == null ? null : lines(postalAddress);
    }

    /** Applies this update to {@code before} and returns the details to store. */
    public MemberDetails applyTo(MemberDetails before) {
        return new MemberDetails(
                orNull(number == null ? before.number : number),
                orNull(postalAddress == null ? before.postalAddress : postalAddress));
    }

    /** Returns the first validation error. For values that are not in a request body. */
    public Optional<FieldError> firstError() {
        return TextRule.line(0, MAX_NUMBER)
                .check("number", Objects.toString(number, ""))
                .or(() ->
                        TextRule.lines(0, MAX_ADDRESS)
                                .check("postalAddress", Objects.toString(postalAddress, "")));
    }

    /** Reads the columns of {@code register_entry}, which an outer join may have left null. */
    public static MemberDetails read(ResultSet row) throws SQLException {
        return new MemberDetails(
                orNull(row.getString("member_number")), orNull(row.getString("postal_address")));
    }

    private static @Nullable String orNull(@Nullable String text) {
        return text == null || text.isEmpty() ? null : text;
    }

    private static String lines(String text) {
        List<String> lines =
                WrittenText.clean(text)
                        .lines()
                        .map(WrittenText::cleanLine)
                        .filter(line -> !line.isEmpty())
                        .toList();
        return lines.size() <= MAX_LINES
                ? String.join("\n", lines)
                : String.join("\n", lines.subList(0, MAX_LINES - 1))
                        + "\n"
                        + String.join(", ", lines.subList(MAX_LINES - 1, lines.size()));
    }
}
