package com.rechain.dao.user.spaces.members.joining;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.weight.Weight;
import jakarta.validation.constraints.Pattern;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of a request that admits a person. */
@Schema(description = "For the usual role and weight, send {}.")
public record AdmitRequest(
        @Schema(examples = "MEMBER", defaultValue = "MEMBER") @Nullable SpaceRole role,
        @Schema(
                        examples = "1",
                        pattern = Weight.FORM,
                        description =
                                "By default 1; 0 in a space with joinWithoutWeight, and for a person who had 0 before or was removed")
                @Pattern(regexp = Weight.FORM, message = Weight.FORM_MESSAGE)
                @Nullable String weight) {
    SpaceRole givenRole() {
        return role == null ? SpaceRole.MEMBER : role;
    }

    @Nullable Weight givenWeight() {
        return Weight.ofValidated(weight);
    }
}
