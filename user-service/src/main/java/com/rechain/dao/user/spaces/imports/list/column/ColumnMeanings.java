package com.rechain.dao.user.spaces.imports.list.column;

import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The meaning of each column of an uploaded list, as far as it is decided. A later choice replaces
 * an earlier one.
 */
public final class ColumnMeanings {
    private final Map<Integer, Meaning> meanings = new HashMap<>();
    private final Map<Meaning, Integer> columns = new EnumMap<>(Meaning.class);
    private final Set<Meaning> absent = EnumSet.noneOf(Meaning.class);
    private final List<List<ColumnChoice>> doubts = new ArrayList<>();

    void set(ColumnChoice choice) {
        meanings.replaceAll((_, old) -> old.excludes(choice.meaning()) ? Meaning.IGNORED : old);
        if (choice.number() == 0) {
            absent.add(choice.meaning());
        } else {
            meanings.put(choice.number() - 1, choice.meaning());
        }
        columns.clear();
        meanings.forEach((column, meaning) -> columns.put(meaning, column));
        columns.remove(Meaning.IGNORED);
    }

    void addDoubt(List<ColumnChoice> choices) {
        doubts.add(choices);
    }

    boolean isFree(Column column) {
        return !meanings.containsKey(column.index());
    }

    boolean isDecided(Meaning meaning) {
        return absent.contains(meaning) || meanings.values().stream().anyMatch(meaning::excludes);
    }

    public Meaning of(int column) {
        return meanings.getOrDefault(column, Meaning.IGNORED);
    }

    /** The column with this meaning, from 0; -1 if there is none. */
    public int index(Meaning meaning) {
        return columns.getOrDefault(meaning, -1);
    }

    /** The number of columns up to the last that is read. */
    public int width() {
        return columns.values().stream().reduce(0, Math::max) + 1;
    }

    public boolean hasNames() {
        return columns.keySet().stream().anyMatch(Meaning::isName);
    }

    /** How the list names people; empty if no column does. */
    public Optional<Meaning> person() {
        return meanings.values().stream().filter(Meaning::isPerson).findFirst();
    }

    /** For each meaning that could not be decided, the choices that would decide it. */
    public List<List<ColumnChoice>> doubts() {
        return List.copyOf(doubts);
    }
}
