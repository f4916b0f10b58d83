package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import java.util.stream.Stream;

/** Checks corrections of a meeting's notice. Each replaces the previous notice in full. */
final class NoticeCorrections {

    private NoticeCorrections() {}

    static boolean isCorrection(JsonNode record) {
        return record.has("correctedBy");
    }

    static void check(JsonNode before, JsonNode correction, Findings findings) {
        boolean keepsAgenda = haveEqualFields(before, correction, "items", "paper", "proxyLimit");
        boolean isPostal = JournalCheck.isPostal(before);
        findings.require(
                haveEqualFields(before, correction, "spaceId")
                        && isPostal == JournalCheck.isPostal(correction)
                        && !Fields.instant(correction, "at").isBefore(Fields.instant(before, "at"))
                        && (!isPostal
                                || (keepsAgenda
                                        && haveEqualFields(
                                                before, correction, "startsAt", "endsAt"))),
                "A correction is older than its notice, or changes what a notice fixes for good.");
        findings.note(
                "The notice was corrected by %s. Reason: %s",
                Fields.id(correction, "correctedBy"), correction.path("reason").asText("none"));
        findings.caveat("The notice was corrected.");
        if (!keepsAgenda) {
            findings.caveat("A correction has changed the items or their rules.");
        }
    }

    private static boolean haveEqualFields(JsonNode one, JsonNode other, String... fields) {
        return Stream.of(fields).allMatch(field -> one.path(field).equals(other.path(field)));
    }
}
