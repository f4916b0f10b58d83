package com.rechain.dao.media.processing.format.document;

import com.rechain.dao.media.processing.format.structure.BadFileException;
import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/**
 * Reads a compound file ([MS-CFB]), the container of Office 97 to 2003: named streams in chains of
 * sectors. Offsets outside the file throw {@link IndexOutOfBoundsException}.
 */
final class CompoundFile {
    static final long SIGNATURE = 0xd0cf11e0a1b11ae1L;

    private static final int TABLES_IN_HEADER = 109;
    private static final int ENTRY_BYTES = 128;
    private static final int MINI_SECTOR_BYTES = 64;
    private static final int MINI_STREAM_CUTOFF_BYTES = 4096;

    private final ByteBuffer file;
    private final int sectorBytes;
    private final int[] tables;
    private final ByteBuffer directory;

    CompoundFile(ByteBuffer content) {
        file = content.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        // The numeric offsets in this class are header and entry fields; see [MS-CFB] 2.2 and 2.6.
        sectorBytes = file.getShort(30) == 12 ? 4096 : 512;
        tables = tables();
        directory = chain(file.getInt(48));
    }

    /** The names of all streams and folders, in capital letters. */
    Set<String> names() {
        Set<String> names = new HashSet<>();
        for (int at = 0; at + ENTRY_BYTES <= directory.limit(); at += ENTRY_BYTES) {
            if (directory.get(at + 66) != 0) {
                names.add(name(at));
            }
        }
        return names;
    }

    /** The offsets of the root folder's entries, by name. Embedded documents lie deeper. */
    Map<String, Integer> topEntries() {
        Map<String, Integer> entries = new HashMap<>();
        Deque<Integer> toVisit = new ArrayDeque<>();
        toVisit.add(directory.getInt(76));
        while (!toVisit.isEmpty()) {
            int at = toVisit.remove() * ENTRY_BYTES;
            if (at >= 0 && entries.putIfAbsent(name(at), at) == null) {
                toVisit.add(directory.getInt(at + 68));
                toVisit.add(directory.getInt(at + 72));
            }
        }
        return entries;
    }

    /** The stream of one of {@link #topEntries}. */
    ByteBuffer stream(int entry) {
        int first = directory.getInt(entry + 116);
        if (directory.getInt(entry + 120) >= MINI_STREAM_CUTOFF_BYTES) {
            return chain(first);
        }
        ByteBuffer table = chain(file.getInt(60));
        ByteBuffer small = chain(directory.getInt(116));
        return join(
                small, MINI_SECTOR_BYTES, first, number -> table.getInt(number * Integer.BYTES));
    }

    private String name(int entry) {
        StringBuilder name = new StringBuilder();
        for (int at = entry; at < entry + 64 && directory.getChar(at) != 0; at += 2) {
            name.append(directory.getChar(at));
        }
        return name.toString().toUpperCase(Locale.ROOT);
    }

    /** The sectors of the allocation table. Above 7 MB, the list continues outside the header. */
    private int[] tables() {
        int perSector = sectorBytes / Integer.BYTES;
        int[] found = new int[Math.clamp(file.getInt(44), 0, file.limit() / sectorBytes)];
        int list = file.getInt(68);
        for (int i = 0; i < found.length; i++) {
            int place = (i - TABLES_IN_HEADER) % (perSector - 1);
            found[i] = i < TABLES_IN_HEADER ? file.getInt(76 + 4 * i) : number(list, place);
            if (place == perSector - 2) {
                list = number(list, perSector - 1);
            }
        }
        return found;
    }

    private int number(int inSector, int place) {
        return file.getInt((inSector + 1) * sectorBytes + place * Integer.BYTES);
    }

    private ByteBuffer chain(int first) {
        int perSector = sectorBytes / Integer.BYTES;
        return join(
                file.slice(sectorBytes, file.limit() - sectorBytes),
                sectorBytes,
                first,
                sectorNumber -> number(tables[sectorNumber / perSector], sectorNumber % perSector));
    }

    private static ByteBuffer join(ByteBuffer sectors, int size, int first, IntUnaryOperator next) {
        int count = 0;
        for (int sectorNumber = first;
                sectorNumber >= 0;
                sectorNumber = next.applyAsInt(sectorNumber)) {
            if (++count > sectors.limit() / size + 1) {
                throw new BadFileException(Flaw.DAMAGED); // The chain is a loop.
            }
        }
        ByteBuffer joined = ByteBuffer.allocate(count * size).order(ByteOrder.LITTLE_ENDIAN);
        for (int sectorNumber = first;
                sectorNumber >= 0;
                sectorNumber = next.applyAsInt(sectorNumber)) {
            joined.put(
                    sectors.slice(
                            sectorNumber * size,
                            Math.min(size, sectors.limit() - sectorNumber * size)));
        }
        return joined.flip();
    }
}
