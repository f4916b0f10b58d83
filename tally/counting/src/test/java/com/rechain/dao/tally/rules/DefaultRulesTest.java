package com.rechain.dao.tally.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The web app has its own copy of the defaults and presets, and tests it against the same file. */
class DefaultRulesTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void theFileHasTheDefaultsOfEachSystemAndThePresetsOfBasic() throws IOException {
        ObjectNode actual = JSON.createObjectNode();
        for (SystemName system : SystemName.values()) {
            actual.withObjectProperty("systems")
                    .set(system.code(), Rules.defaultsFor(system).toJson());
        }
        for (Preset preset : Preset.values()) {
            if (preset.rules().system() == SystemName.BASIC) {
                actual.withObjectProperty("basicPresets")
                        .set(preset.code(), preset.rules().toJson());
            }
        }

        assertThat(actual)
                .isEqualTo(JSON.readTree(new File("src/test/resources/default-rules.json")));
    }
}
