package com.rechain.dao.user.identity.passkey;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A new passkey, and the recovery codes that come with the first one. */
@Schema(name = "NewPasskey")
public record NewPasskeyView(
        PasskeyView passkey,
        @Schema(
                        description =
                                "Shown once: keep them where you find them without your devices. Empty if you still have"
                                        + " some")
                List<String> recoveryCodes) {
    public NewPasskeyView {
        recoveryCodes = List.copyOf(recoveryCodes);
    }

    /** Leaves the codes out, so that no log has them. */
    @Override
    public String toString() {
        return "NewPasskeyView[" + passkey.id() + "]";
    }
}
