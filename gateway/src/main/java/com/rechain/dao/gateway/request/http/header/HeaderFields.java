package com.rechain.dao.gateway.request.http.header;

import io.netty.handler.codec.http.HttpHeaders;
import io.vertx.core.MultiMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.BiConsumer;

/** Iterates over received header fields without creating strings. */
final class HeaderFields {
    private HeaderFields() {}

    /** Calls {@code action} with the name and value of each field, in order. */
    static void each(MultiMap headers, BiConsumer<CharSequence, CharSequence> action) {
        if (headers instanceof HttpHeaders fields) {
            Iterator<Map.Entry<CharSequence, CharSequence>> all = fields.iteratorCharSequence();
            while (all.hasNext()) {
                Map.Entry<CharSequence, CharSequence> field = all.next();
                action.accept(field.getKey(), field.getValue());
            }
        } else {
            for (Map.Entry<String, String> field : headers) {
                action.accept(field.getKey(), field.getValue());
            }
        }
    }
}
