package com.rechain.dao.proposal.proposal.content;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Converter;
import org.jspecify.annotations.Nullable;

/** Stores {@link FrozenSettings} as JSON in a text column. */
@Converter
public class FrozenSettingsConverter
        implements AttributeConverter<@Nullable FrozenSettings, @Nullable String> {
    private static final ObjectMapper JSON = JsonMapper.builder().build();

    @Override
    public @Nullable String convertToDatabaseColumn(@Nullable FrozenSettings terms) {
        return terms == null ? null : UncheckedJson.text(JSON, terms);
    }

    @Override
    public @Nullable FrozenSettings convertToEntityAttribute(@Nullable String column) {
        return read(column);
    }

    /** Parses the stored JSON; null for a null column. */
    public static @Nullable FrozenSettings read(@Nullable String column) {
        return column == null ? null : UncheckedJson.read(JSON, column, FrozenSettings.class);
    }
}
