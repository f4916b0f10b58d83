package com.rechain.dao.platform.runtime.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Reads instants from JSON strings, as {@link TimeText} parses them. Numbers are refused. */
final class Rfc3339Deserializer extends StdDeserializer<Instant> {
    private static final long serialVersionUID = 1L;

    Rfc3339Deserializer() {
        super(Instant.class);
    }

    @Override
    public Instant deserialize(JsonParser parser, DeserializationContext context)
            throws IOException {
        if (parser.currentToken() != JsonToken.VALUE_STRING) {
            return (Instant) context.handleUnexpectedToken(Instant.class, parser);
        }
        String text = parser.getText();
        Optional<Instant> time = TimeText.read(text);
        if (time.isPresent()) {
            return time.get();
        }
        return (Instant) context.handleWeirdStringValue(Instant.class, text, "not RFC 3339");
    }
}
