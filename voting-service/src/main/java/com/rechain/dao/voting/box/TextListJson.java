package com.rechain.dao.voting.box;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts lists of texts, such as choices and labels, to and from their JSON in the database. */
final class TextListJson {
    private static final JsonMapper JSON = new JsonMapper();

    private TextListJson() {}

    static String json(List<String> texts) {
        return UncheckedJson.text(JSON, texts);
    }

    static List<String> read(@Nullable String json) {
        return json == null
                ? List.of()
                : UncheckedJson.read(JSON, json, new TypeReference<List<String>>() {});
    }
}
