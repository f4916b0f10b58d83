package com.rechain.dao.user.identity.secondfactor;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Recovery codes. They are shown once. */
@Schema(name = "RecoveryCodes")
public record RecoveryCodesView(
        @Schema(
                        description =
                                "Keep them where you find them without your devices. Empty if you still have some")
                List<String> recoveryCodes) {
    public RecoveryCodesView {
        recoveryCodes = List.copyOf(recoveryCodes);
    }

    /** Leaves the codes out, so that no log has them. */
    @Override
    public String toString() {
        return "RecoveryCodesView[" + recoveryCodes.size() + "]";
    }
}
