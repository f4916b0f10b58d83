package com.rechain.dao.user.identity.account;

import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.picture.PictureChange;
import com.rechain.dao.user.shared.picture.PictureKey;
import com.rechain.dao.user.shared.text.LanguageTag;
import com.rechain.dao.user.shared.text.PlainText;
import com.rechain.dao.user.shared.text.TimeZoneName;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of {@code PATCH /users/me}. Fields that are left out stay as they are. */
@Schema(
        description =
                "Fields that are left out or null stay as they are. Only avatar is removed by null.")
public record ProfileChange(
        @Schema(examples = "Ada Lovelace", minLength = 1, maxLength = 100)
                @PlainText(min = 1, max = 100)
                @Nullable String displayName,
        @Schema(examples = "en-GB", description = "BCP 47 language tag") @LanguageTag
                @Nullable String locale,
        @Schema(examples = "Europe/London", description = "IANA time zone") @TimeZoneName
                @Nullable String timeZone,
        @Schema(
                        implementation = String.class,
                        nullable = true,
                        pattern = PictureKey.FORM,
                        examples = PictureKey.EXAMPLE,
                        description =
                                "The key of a picture that was uploaded without a space. Null removes the picture")
                @PictureKey
                @Nullable PictureChange avatar,
        @Schema(
                        maxLength = 1000,
                        description =
                                "Public, on my profile as a delegate in token spaces. An empty text removes it")
                @PlainText(max = 1000, lines = true)
                @Nullable String statement) {
    public ProfileChange {
        displayName = displayName == null ? null : WrittenText.cleanLine(displayName);
        statement = statement == null ? null : WrittenText.clean(statement).strip();
    }
}
