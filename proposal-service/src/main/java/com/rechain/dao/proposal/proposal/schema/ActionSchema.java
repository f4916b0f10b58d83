package com.rechain.dao.proposal.proposal.schema;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.proposal.proposal.action.ActionKind;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** An action, for the OpenAPI document only. Each kind has its own fields. */
@Schema(name = "Action", requiredProperties = "kind")
public record ActionSchema(
        ActionKind kind,
        @Schema(maxLength = 2_000, description = "WEBHOOK: the https URL that gets a signed POST.")
                String url,
        @Schema(
                        description =
                                "WEBHOOK: at most 10 headers. They are public, like the whole action.")
                Map<String, String> headers,
        @Schema(description = "ROLE: the user who gets the role.") UUID userId,
        @Schema(description = "ROLE: the new role.") SpaceRole role,
        @Schema(description = "SETTINGS: a JSON merge patch for the settings of the space.")
                Map<String, Object> changes,
        @Schema(
                        maxLength = 5_000,
                        description =
                                "MANUAL: what people have to do. An admin then marks it as done.")
                String description) {
    public static final String REFERENCE = "#/components/schemas/Action";
}
