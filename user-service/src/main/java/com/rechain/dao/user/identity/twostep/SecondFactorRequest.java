package com.rechain.dao.user.identity.twostep;

import com.rechain.dao.user.identity.passkey.browser.SignedChallenge;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of a request that completes a sign-in with a second factor. */
@Schema(description = "Send one of code, recoveryCode and credential.")
public record SecondFactorRequest(
        @Schema(
                        required = true,
                        minLength = 1,
                        maxLength = 100,
                        description = "From the answer to the password")
                @NotNull
                @Size(min = 1, max = 100)
                String ticket,
        @Schema(examples = "492039", maxLength = 20, description = "Of the authenticator app")
                @Size(max = 20)
                @Nullable String code,
        @Schema(examples = "0k7m2-q9x4t", maxLength = 40) @Size(max = 40)
                @Nullable String recoveryCode,
        @Schema(
                        description =
                                "What toJSON() of the PublicKeyCredential gives, which was asked for with passkeyOptions")
                @Valid
                @Nullable SignedChallenge credential) {
    /** Whether the request has exactly one second factor. */
    boolean hasOneFactor() {
        return Stream.of(code, recoveryCode, credential).filter(Objects::nonNull).count() == 1;
    }

    /** Leaves all secrets out, so that no log has them. */
    @Override
    public String toString() {
        return "SecondFactorRequest[…]";
    }
}
