package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.imports.list.cell.ColumnName;
import com.rechain.dao.user.spaces.imports.list.file.ListFormat;
import java.util.List;
import java.util.Optional;

/** Asks the uploader of a member list to confirm higher roles: "owner" may mean of a flat. */
final class RoleConfirmation {
    private RoleConfirmation() {}

    /** The question that the roles of the list raise, if any. */
    static Optional<Question> findQuestion(PeopleList list, int column) {
        List<ListLine> elevated =
                list.lines().stream()
                        .filter(line -> line.role() != null && line.role() != SpaceRole.MEMBER)
                        .toList();
        if (elevated.isEmpty() || isWrittenForTheApi(list, column, elevated)) {
            return Optional.empty();
        }
        ListLine first = elevated.getFirst();
        return Optional.of(
                ListImportPrompts.roles(first, first.row().cell(column), elevated.size()));
    }

    /** Whether the CSV follows the API documentation, which counts as confirming its roles. */
    private static boolean isWrittenForTheApi(
            PeopleList list, int column, List<ListLine> elevated) {
        if (list.file().format() != ListFormat.CSV || !isDocumented(list.columns().get(column))) {
            return false;
        }
        boolean isExact = true;
        boolean inEnglish = true;
        boolean inLowerCase = true;
        for (ListLine line : elevated) {
            String cell = line.row().cell(column);
            isExact &= cell.equals(String.valueOf(line.role()));
            inEnglish &= cell.equalsIgnoreCase(String.valueOf(line.role()));
            inLowerCase &= Character.isLowerCase(cell.charAt(0));
        }
        long owners = elevated.stream().filter(line -> line.role() == SpaceRole.OWNER).count();
        boolean allOwners = owners > 1 && owners == list.lines().size();
        boolean isOfApi = list.columns().stream().allMatch(RoleConfirmation::isDocumented);
        return isExact || (!allOwners && inEnglish && (inLowerCase || isOfApi));
    }

    private static boolean isDocumented(PeopleList.ColumnView column) {
        return ColumnName.of(column.header()).match() == ColumnName.Match.API;
    }
}
