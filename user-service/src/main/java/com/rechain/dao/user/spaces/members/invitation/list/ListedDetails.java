package com.rechain.dao.user.spaces.members.invitation.list;

import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.imports.list.ListLine;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the member number and postal address from a row of an uploaded list. */
final class ListedDetails {
    // Splits at commas, except those in "12, rue Haute" and "Calle Mayor, 5".
    private static final Pattern BREAK =
            Pattern.compile(
                    "(?<!^\\d{1,4}\\p{L}?)[,،;]\\s*+(?!\\d{1,3}\\s?[\\p{L}º°]{0,3}(?:[,،;]|$))");

    private ListedDetails() {}

    /** An empty or invalid cell leaves the stored value unchanged. */
    static MemberDetails of(PeopleList list, ListLine line) {
        if (!list.options().update()) {
            return MemberDetails.NONE;
        }
        MemberDetails number = new MemberDetails(cell(list, line, Meaning.MEMBER_NUMBER), null);
        MemberDetails address = new MemberDetails(null, address(list, line));
        return Stream.of(number, address)
                .filter(part -> part.firstError().isEmpty())
                .reduce(MemberDetails.NONE, (all, part) -> part.applyTo(all));
    }

    /** Formats the postal address. The language of the headers decides the order of its parts. */
    private static String address(PeopleList list, ListLine line) {
        String street = cell(list, line, Meaning.STREET);
        String house = cell(list, line, Meaning.HOUSE_NUMBER);
        String postcode = cell(list, line, Meaning.POSTCODE);
        String town = cell(list, line, Meaning.TOWN);
        if (street.isEmpty()) {
            return "";
        }
        String header =
                list.columns().stream()
                        .filter(column -> column.meaning() == Meaning.TOWN)
                        .map(column -> Cells.normalize(column.header()))
                        .findFirst()
                        .orElse("");
        boolean isEnglish = header.matches(".*(city|town).*");
        boolean isNumberFirst = isEnglish || header.matches("ville|commune");
        boolean isWhole = (house + postcode + town).isEmpty() && street.lines().count() == 1;
        return String.join(
                "\n",
                isWhole
                        ? BREAK.matcher(street).replaceAll("\n")
                        : isNumberFirst ? house + " " + street : street + " " + house,
                isEnglish ? town + " " + postcode : postcode + " " + town,
                cell(list, line, Meaning.COUNTRY));
    }

    private static String cell(PeopleList list, ListLine line, Meaning meaning) {
        String cell = list.cell(line, meaning);
        return Cells.normalize(cell).isEmpty() ? "" : cell;
    }
}
