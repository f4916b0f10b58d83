package com.rechain.dao.user.spaces.imports.list.group;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.DateCell;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.column.Column;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Groups the rows of an uploaded member list by a column that may show a membership status, so that
 * the uploader can skip former members. Any column qualifies if it has ticks, or dates in only some
 * rows. Keywords detect membership types and remarks, and choose the suggested answer.
 */
public final class StatusColumn {
    private static final Pattern ANNOTATED = Pattern.compile("[(\\[*†✝]| [-–] |~~");
    private static final Pattern DEAD = Pattern.compile("[†✝]");
    private static final Pattern TICK = Pattern.compile("[✓✔☑✅√]\\uFE0F?");
    private static final Pattern CROSS = Pattern.compile("[✗✘☐❌✖]\\uFE0F?");
    private static final Pattern BLANK = Pattern.compile("(?i)[-–—/.]*|n/a|null");

    private final Column column;
    private final Meaning meaning;
    private final String caption;
    private final int rowCount;
    private final Map<String, List<Row>> byValue = new LinkedHashMap<>();
    private final List<Row> blank = new ArrayList<>();

    public StatusColumn(Column column, Meaning meaning, List<Row> rows) {
        this.column = column;
        Meaning unread = column.name().meaning().isName() ? Meaning.NAME : Meaning.IGNORED;
        this.meaning = meaning.decidesVote() ? meaning : unread;
        caption = column.caption();
        rowCount = rows.size();
        Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Row row : rows) {
            String written = withoutAddress(row.cell(column.index()));
            String value = spellings.computeIfAbsent(written, first -> first);
            boolean isBlank = BLANK.matcher(value).matches();
            (isBlank ? blank : byValue.computeIfAbsent(value, _ -> new ArrayList<>())).add(row);
        }
    }

    private static String withoutAddress(String cell) {
        if (cell.contains("@") && !cell.contains(" ")) {
            return "";
        }
        return Cells.shorten(PersonCell.address(cell).map(PersonCell::name).orElse(cell));
    }

    /** Returns the groups of rows whose status stands out. Some of them may be empty. */
    public List<RowGroup> groups(LocalDate today) {
        if (meaning.isName() || meaning == Meaning.EMAIL) {
            return byValue(this::isAnnotatedName, StatusColumn::indicatesFormerMember);
        }
        if (meaning != Meaning.IGNORED
                || byValue.isEmpty()
                || (caption.isEmpty() && mostly(NumberCell::isNumber))
                || column.name().meaning().isPerson()) {
            return List.of();
        }
        boolean isEnd =
                ListKeywords.anyIn(
                        caption, ListKeywords.END, ListKeywords.GONE, ListKeywords.FORMER);
        if (!isEnd
                && ListKeywords.isPersonal(caption)
                && !mostly(ListKeywords.ACTIVE::isIn)
                && !ListKeywords.anyIn(
                        caption, ListKeywords.STATUS, ListKeywords.VOTES, ListKeywords.REMARK)) {
            return byValue(StatusColumn::indicatesFormerMember, _ -> true);
        }
        if (mostly(value -> isYes(value) || isNo(value))
                && byValue.keySet().stream().noneMatch(value -> value.matches("[2-9]|\\d\\d+"))) {
            return byTick(isEnd);
        }
        if (mostly(DateCell::isDate) && !ListKeywords.REMARK.isIn(caption)) {
            return byDate(isEnd, today);
        }
        return byWords(isEnd);
    }

    private boolean isAnnotatedName(String name) {
        return ANNOTATED.matcher(name).find()
                || indicatesFormerMember(name)
                || ListKeywords.TOTAL.is(name)
                || (meaning == Meaning.EMAIL
                        && (ListKeywords.FORMER.isIn(name) || Cells.hasDigit(name)));
    }

    private List<RowGroup> byTick(boolean isEnd) {
        if (isEnd) {
            return byValue(value -> !isNo(value), _ -> true);
        }
        boolean entitles =
                ListKeywords.ENTITLED.isIn(caption)
                        && (ListKeywords.VOTES.isIn(caption) || Cells.words(caption).size() == 1);
        long ticked = rows(StatusColumn::isYes).size();
        if (!entitles && byValue.size() == 1 && blank.isEmpty()) {
            return List.of();
        }
        if (!entitles && ticked > 0 && 2 * ticked < rowCount) {
            return byValue(value -> !isNo(value), StatusColumn::indicatesFormerMember);
        }
        Predicate<String> isGone =
                value -> (entitles && isNo(value)) || indicatesFormerMember(value);
        List<RowGroup> groups = new ArrayList<>(byValue(value -> !isYes(value), isGone));
        boolean isBlankMeant = !entitles || !rows(StatusColumn::isNo).isEmpty();
        groups.add(group("", "–", ticked > 0 ? blank : List.of(), isBlankMeant));
        return groups;
    }

    private List<RowGroup> byDate(boolean isEnd, LocalDate today) {
        List<RowGroup> groups =
                new ArrayList<>(byValue(StatusColumn::indicatesFormerMember, _ -> true));
        Predicate<String> isPast =
                value -> DateCell.latest(value).filter(today::isAfter).isPresent();
        List<Row> past = rows(isPast);
        boolean isRare = 2 * blank.size() >= rowCount;
        // In a column with future dates, such as "Renewal", a past date may mean lapsed.
        boolean hasFuture =
                byValue.keySet().stream()
                        .filter(value -> !NumberCell.isNumber(value) && value.matches(".*\\d{4}.*"))
                        .anyMatch(value ->
                                DateCell.latest(value).filter(today::isBefore).isPresent());
        boolean tellsYearPaid = ListKeywords.FEE.isIn(caption) && past.size() < rowCount;
        if (isEnd || isRare || hasFuture || tellsYearPaid) {
            groups.add(group("past", example(past), past, !isEnd || past.size() == rowCount));
        }
        if (isRare) {
            List<Row> others = rows(isPast.negate());
            groups.add(group("future", example(others), others, true));
        }
        return groups;
    }

    private List<RowGroup> byWords(boolean isEnd) {
        Predicate<String> isFormer =
                value -> indicatesFormerMember(value) || ListKeywords.FORMER.isIn(value);
        if (mostly(NumberCell::isNumber)
                && (byValue.size() == rowCount || !ListKeywords.STATUS.isIn(caption))) {
            return byValue(
                    isFormer.and(value -> !NumberCell.isNumber(value)),
                    StatusColumn::indicatesFormerMember);
        }
        if (isStatus()) {
            boolean isUniform = byValue.size() == 1 && blank.isEmpty();
            Predicate<String> isOther = isFormer.or(value -> !(isUniform || isOrdinary(value)));
            List<RowGroup> groups = new ArrayList<>(byValue(isOther, isFormer));
            groups.add(group("", "–", mostly(StatusColumn::isOrdinary) ? blank : List.of(), true));
            return groups;
        }
        boolean isRemark =
                ListKeywords.REMARK.isIn(caption)
                        ? byValue.size() > 1 || !blank.isEmpty()
                        : (isEnd || caption.isEmpty())
                                ? !blank.isEmpty() || mostly(value -> value.startsWith("“"))
                                : 2 * blank.size() > rowCount && !ListKeywords.OFFICE.isIn(caption);
        // If most rows share a value, the other rows are exceptions, whatever the header.
        String usual =
                byValue.entrySet().stream()
                        .filter(one ->
                                one.getValue().size() > 2 && !ListKeywords.OFFICE.isIn(caption))
                        .filter(one -> 5 * one.getValue().size() >= 3 * rowCount)
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(null);
        return byValue(
                value ->
                        isRemark
                                || (usual != null && !value.equals(usual))
                                || ListKeywords.anyIn(
                                        value,
                                        ListKeywords.GONE,
                                        ListKeywords.FORMER,
                                        ListKeywords.LIMITED)
                                || DEAD.matcher(value).find()
                                || value.endsWith("*"),
                StatusColumn::indicatesFormerMember);
    }

    private boolean isStatus() {
        boolean areCodes = byValue.size() == rowCount && mostly(Cells::hasDigit);
        return !areCodes
                && !ListKeywords.VOICE.is(caption)
                && (ListKeywords.anyIn(caption, ListKeywords.STATUS, ListKeywords.VOTES)
                        || mostly(ListKeywords.ACTIVE::isIn)
                        || (2 * byValue.size() <= rowCount && ListKeywords.ENTITLED.isIn(caption)));
    }

    /** "Active" is ordinary, but "no longer active" is not. */
    private static boolean isOrdinary(String value) {
        return ListKeywords.ORDINARY.is(value)
                || (ListKeywords.ORDINARY.isIn(value)
                        && Cells.words(value).stream().allMatch(ListKeywords.ORDINARY::isIn));
    }

    private List<RowGroup> byValue(Predicate<String> standsOut, Predicate<String> isGone) {
        List<RowGroup> groups = new ArrayList<>();
        byValue.forEach((value, rows) -> {
            if (standsOut.test(value)) {
                groups.add(group(value, value, rows, !isGone.test(value)));
            }
        });
        return RowGroup.mergeIfTooMany(groups);
    }

    private RowGroup group(String key, String value, List<Row> rows, boolean isLikelyMeant) {
        String id = "status-%d-%x".formatted(column.index() + 1, key.hashCode());
        String label = caption.isEmpty() ? value : caption + ": " + value;
        return new RowGroup(id, label, rows, isLikelyMeant);
    }

    private String example(List<Row> rows) {
        String first = rows.isEmpty() ? "" : Cells.shorten(rows.getFirst().cell(column.index()));
        return first + (rows.size() > 1 ? ", …" : "");
    }

    private List<Row> rows(Predicate<String> test) {
        return byValue.entrySet().stream()
                .filter(one -> test.test(one.getKey()))
                .flatMap(one -> one.getValue().stream())
                .toList();
    }

    /** Whether most cells pass the test. Looks only at the first 100 distinct values. */
    private boolean mostly(Predicate<String> test) {
        var first = byValue.entrySet().stream().limit(100);
        return first.mapToInt(one -> one.getValue().size() * (test.test(one.getKey()) ? 1 : -1))
                        .sum()
                > 0;
    }

    private static boolean indicatesFormerMember(String value) {
        return DEAD.matcher(value).find() || ListKeywords.GONE.isIn(value);
    }

    private static boolean isYes(String value) {
        return ListKeywords.YES.is(value) || TICK.matcher(value).matches();
    }

    private static boolean isNo(String value) {
        return ListKeywords.NO.is(value) || CROSS.matcher(value).matches();
    }
}
