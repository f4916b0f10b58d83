package com.rechain.dao.user.identity.wallet;

import com.rechain.dao.user.shared.text.LanguageTag;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of a request to sign in with a signed message. */
public record WalletSignInRequest(
        @Schema(required = true, description = "The message of the challenge, unchanged")
                @NotNull
                @Size(max = 2000)
                String message,
        @Schema(
                        required = true,
                        examples = "0x",
                        description = "The result of personal_sign: 0x and at most 8 KB in hex")
                @NotNull
                String signature,
        @Schema(examples = "en-GB", description = "The language of a new account (BCP 47)")
                @LanguageTag
                @Nullable String locale) {

    /** Leaves the signature out, so that no log has it. */
    @Override
    public String toString() {
        return "WalletSignInRequest[…]";
    }
}
