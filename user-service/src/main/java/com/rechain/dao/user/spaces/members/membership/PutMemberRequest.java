package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.weight.Weight;
import jakarta.validation.constraints.Pattern;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of {@code PUT /spaces/{id}/members/{userId}}. */
@Schema(
        description =
                "Fields that are left out stay as they are. A new member has the role MEMBER and weight 1 by default,"
                        + " or 0 in a space with joinWithoutWeight.")
public record PutMemberRequest(
        @Schema(examples = "MODERATOR") @Nullable SpaceRole role,
        @Schema(
                        examples = "250",
                        pattern = Weight.FORM,
                        description = "A whole number of up to 38 digits")
                @Pattern(regexp = Weight.FORM, message = Weight.FORM_MESSAGE)
                @Nullable String weight) {
    MemberChange change() {
        return new MemberChange(role, Weight.ofValidated(weight));
    }
}
