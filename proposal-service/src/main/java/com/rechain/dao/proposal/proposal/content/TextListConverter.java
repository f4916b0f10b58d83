package com.rechain.dao.proposal.proposal.content;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Converter;
import java.util.List;

/** Stores a list of texts as a JSON array in a text column. */
@Converter
public class TextListConverter implements AttributeConverter<List<String>, String> {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final TypeReference<List<String>> LIST = new TypeReference<>() {};

    @Override
    public String convertToDatabaseColumn(List<String> texts) {
        return UncheckedJson.text(JSON, texts);
    }

    @Override
    public List<String> convertToEntityAttribute(String column) {
        return read(column);
    }

    public static List<String> read(String column) {
        return List.copyOf(UncheckedJson.read(JSON, column, LIST));
    }
}
