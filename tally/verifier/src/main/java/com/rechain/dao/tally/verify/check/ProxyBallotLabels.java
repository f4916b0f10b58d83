package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.record.HolderBallot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Collects the log's record ("label") of each ballot that a proxy holder cast, including replaced
 * ballots, by the represented member ("giver").
 */
final class ProxyBallotLabels {
    private final Map<UUID, List<Label>> byGiver = new HashMap<>();

    record Label(int revision, UUID holderId) {}

    /** Records the label if a proxy holder cast its ballot, and ignores it otherwise. */
    void add(JsonNode label) {
        if (label.has(HolderBallot.FIELD)) {
            byGiver.computeIfAbsent(Fields.id(label, "voterId"), _ -> new ArrayList<>())
                    .add(
                            new Label(
                                    Integer.parseInt(Fields.text(label, "revision")),
                                    Fields.id(label, HolderBallot.FIELD)));
        }
    }

    Map<UUID, List<Label>> byGiver() {
        return byGiver;
    }
}
