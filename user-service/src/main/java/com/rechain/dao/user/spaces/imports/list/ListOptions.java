package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.user.spaces.imports.list.cell.DecimalMark;
import com.rechain.dao.user.spaces.imports.list.column.ColumnChoice;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options sent with an uploaded member list, including answers to {@link Question}s.
 *
 * @param skipInvalid whether the valid rows are used although others are not valid
 * @param guess whether the best guess answers the open questions
 * @param addressless whether a row with a name needs no email address of its own
 * @param update whether existing members and invitees are updated from their rows
 * @param groups by group id, whether to import a group of unusual rows, such as hidden ones
 * @param rounded whether to round computed weights; null if not answered
 */
public record ListOptions(
        @Nullable String sheet,
        @Nullable Charset encoding,
        List<ColumnChoice> columns,
        @Nullable DecimalMark decimalMark,
        boolean confirmRoles,
        boolean skipInvalid,
        boolean guess,
        boolean addressless,
        boolean update,
        Map<String, Boolean> groups,
        RepeatedPeople.@Nullable Handling repeated,
        @Nullable Boolean rounded,
        List<ListCell> corrections) {}
