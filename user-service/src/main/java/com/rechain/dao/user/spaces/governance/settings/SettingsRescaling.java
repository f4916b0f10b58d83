package com.rechain.dao.user.spaces.governance.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.weight.RuleAmounts;
import com.rechain.dao.platform.domain.weight.RuleAmounts.Conversion;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.governance.settings.content.CanonicalSettings;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Converts the weights in a space's settings to new decimals. Their meaning does not change, so
 * this is allowed even if only proposals may change the settings.
 */
@ApplicationScoped
public class SettingsRescaling {
    private final SettingsVersions versions;
    private final Primary primary;

    SettingsRescaling(SettingsVersions versions, Primary primary) {
        this.versions = versions;
        this.primary = primary;
    }

    /**
     * Adds a converted version if the settings have amounts. Needs the roster lock.
     *
     * @return the field that the new decimals cannot hold; empty if all fit
     */
    public Optional<String> convert(UUID spaceId, int from, int to, UUID editor, Instant now) {
        SettingsView present = primary.call(c -> SettingsRows.latest(c, spaceId));
        RuleAmounts amounts = RuleAmounts.inSettings(CanonicalSettings.tree(present.settings()));
        if (amounts.isEmpty()) {
            return Optional.empty();
        }
        return switch (amounts.convert(from, to)) {
            case Conversion.Unfit(String field) -> Optional.of(field);
            case Conversion.Converted(JsonNode json) -> {
                versions.add(present, CanonicalSettings.parse(json.toString()), editor, null, now);
                yield Optional.empty();
            }
        };
    }
}
