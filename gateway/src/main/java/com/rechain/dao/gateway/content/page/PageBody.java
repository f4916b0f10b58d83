package com.rechain.dao.gateway.content.page;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds a page's JSON from its parts (service responses), and lists the missing ones. */
final class PageBody {
    private static final int FRAME_BYTES = 300;

    private final Map<PagePartKind, byte[]> parts = new EnumMap<>(PagePartKind.class);
    private final Set<PagePartKind> missing = EnumSet.noneOf(PagePartKind.class);

    void add(PagePartKind kind, byte[] json) {
        parts.put(kind, json);
    }

    void addMissing(PagePartKind kind) {
        missing.add(kind);
    }

    /** Adds a list that was put together from its items. */
    void addList(PagePartKind kind, List<byte[]> items) {
        ByteArrayOutputStream list = new ByteArrayOutputStream();
        write(list, "{\"items\":[");
        for (int i = 0; i < items.size(); i++) {
            write(list, i == 0 ? "" : ",");
            list.writeBytes(items.get(i));
        }
        write(list, "]}");
        add(kind, list.toByteArray());
    }

    byte[] json() {
        int size = FRAME_BYTES;
        for (byte[] part : parts.values()) {
            size += part.length;
        }
        ByteArrayOutputStream page = new ByteArrayOutputStream(size);
        write(page, "{");
        parts.forEach((kind, part) -> {
            write(page, "\"" + kind.field() + "\":");
            page.writeBytes(part);
            write(page, ",");
        });
        write(
                page,
                missing.stream()
                        .map(kind -> "\"" + kind.field() + "\"")
                        .collect(Collectors.joining(",", "\"missing\":[", "]}")));
        return page.toByteArray();
    }

    private static void write(ByteArrayOutputStream to, String text) {
        to.writeBytes(text.getBytes(US_ASCII));
    }
}
