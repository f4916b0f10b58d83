package com.rechain.dao.user.shared.picture;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The value of a field that sets or removes a picture. In JSON it is the key, or null to remove the
 * picture. If the field is left out, there is no {@code PictureChange}, and the picture stays.
 *
 * @param key null to remove the picture
 */
@JsonDeserialize(using = PictureChange.Reader.class)
public record PictureChange(@Nullable String key) {
    /** The picture key after {@code change}. A null change keeps {@code present}. */
    public static @Nullable String apply(@Nullable PictureChange change, @Nullable String present) {
        return change == null ? present : change.key();
    }

    /** Distinguishes an explicit null from an absent field. */
    static final class Reader extends JsonDeserializer<PictureChange> {
        @Override
        public PictureChange deserialize(JsonParser parser, DeserializationContext context)
                throws IOException {
            return new PictureChange(context.readValue(parser, String.class));
        }

        @Override
        public PictureChange getNullValue(DeserializationContext context) {
            return new PictureChange(null);
        }

        @Override
        public @Nullable Object getAbsentValue(DeserializationContext context) {
            return null;
        }
    }
}
