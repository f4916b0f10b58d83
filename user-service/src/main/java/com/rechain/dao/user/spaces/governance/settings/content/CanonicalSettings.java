package com.rechain.dao.user.spaces.governance.settings.content;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.tally.json.Sha256;
import java.util.EnumSet;
import java.util.Set;

/**
 * Writes settings as canonical JSON (RFC 8785), which is also what is hashed. Settings only contain
 * {@link PlainJson}, so sorted names without spaces are enough.
 */
public final class CanonicalSettings {
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                    .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                    .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                    .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .build();

    private CanonicalSettings() {}

    public static String text(Settings settings) {
        return UncheckedJson.text(JSON, ordered(settings));
    }

    public static String hash(Settings settings) {
        return Sha256.hex(text(settings));
    }

    /** Parses the result of {@link #text}. */
    public static Settings parse(String canonical) {
        return UncheckedJson.read(JSON, canonical, Settings.class);
    }

    public static JsonNode tree(Settings settings) {
        return JSON.valueToTree(settings);
    }

    /**
     * The settings in {@code tree}, without validation.
     *
     * @throws JsonProcessingException if a field is unknown or has the wrong type
     */
    public static Settings read(JsonNode tree) throws JsonProcessingException {
        return JSON.treeToValue(tree, Settings.class);
    }

    /** Sorts the roles: a set has no order, but its text needs one. */
    private static Settings ordered(Settings settings) {
        Settings.Timelock lock = settings.timelock();
        Set<SpaceRole> roles = EnumSet.noneOf(SpaceRole.class);
        roles.addAll(lock.vetoRoles());
        return new Settings(
                settings.proposing(),
                settings.signOffs(),
                new Settings.Timelock(
                        lock.challengeSeconds(),
                        lock.minDelaySeconds(),
                        lock.graceSeconds(),
                        roles),
                settings.defaultRules(),
                settings.onlyByProposal(),
                settings.voting(),
                settings.token());
    }
}
