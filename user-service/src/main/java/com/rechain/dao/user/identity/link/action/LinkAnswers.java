package com.rechain.dao.user.identity.link.action;

import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The values that a user enters on a mail link's page. The link's action validates them. */
@Schema(description = "Send the fields that the link asks for; without any, send {}.")
public record LinkAnswers(
        @Schema(
                        examples = "notes upon the memoir by Menabrea",
                        minLength = 15,
                        maxLength = 128,
                        description = "A new password")
                @Nullable String password,
        @Schema(examples = "ada") @Nullable String handle,
        @Schema(examples = "Ada Lovelace") @Nullable String displayName,
        @Schema(
                        examples = "en-GB",
                        description =
                                "With a new account: the language of mails to you, as a BCP 47 tag")
                @Nullable String locale,
        @Schema(
                        description =
                                "Creates a new account even if an unconfirmed one has the invited address")
                @Nullable Boolean newAccount) {

    public LinkAnswers(
            @Nullable String password,
            @Nullable String handle,
            @Nullable String displayName,
            @Nullable String locale) {
        this(password, handle, displayName, locale, null);
    }

    /** Leaves everything out, so that no log has the password. */
    @Override
    public String toString() {
        return "LinkAnswers[…]";
    }
}
