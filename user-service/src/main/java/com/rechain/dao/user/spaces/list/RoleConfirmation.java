package com.rechain.dao.user.spaces.list;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.list.cell.ColumnName;
import com.rechain.dao.user.spaces.list.file.ListFormat;
import java.util.List;
import java.util.Optional;

/**
 * A column "Role" may say who owns a flat. So roles above member count only when they are
 * confirmed.
 */
final class RoleConfirmation {
    private RoleConfirmation() {}

    /** The question that the roles of the list raise, if any. */
    static Optional<Question> of(PeopleList list, int column) {
        List<ListLine> raised =
                list.lines().stream()
                        .filter(line -> line.role() != null && line.role() != SpaceRole.MEMBER)
                        .toList();
        return raised.isEmpty() || isWrittenForTheApi(list, column, raised)
                ? Optional.empty()
                : Optional.of(
                        Questions.roles(
                                raised.getFirst(),
                                raised.getFirst().row().cell(column),
                                raised.size()));
    }

    /** Programs confirm roles by writing CSV as the API documents it. */
    private static boolean isWrittenForTheApi(PeopleList list, int column, List<ListLine> raised) {
        if (list.file().format() != ListFormat.CSV || !isDocumented(list.columns().get(column))) {
            return false;
        }
        if (raised.stream()
                .allMatch(line -> line.row().cell(column).equals(String.valueOf(line.role())))) {
            return true;
        }
        boolean allOwners =
                list.lines().size() > 1
                        && list.lines().stream().allMatch(line -> line.role() == SpaceRole.OWNER);
        boolean inEnglish =
                raised.stream()
                        .allMatch(line ->
                                line.row()
                                        .cell(column)
                                        .equalsIgnoreCase(String.valueOf(line.role())));
        boolean inLowerCase =
                raised.stream()
                        .allMatch(line -> Character.isLowerCase(line.row().cell(column).charAt(0)));
        return !allOwners
                && inEnglish
                && (inLowerCase
                        || list.columns().stream().allMatch(RoleConfirmation::isDocumented));
    }

    private static boolean isDocumented(PeopleList.ColumnView column) {
        return ColumnName.of(column.header()).match() == ColumnName.Match.API;
    }
}
