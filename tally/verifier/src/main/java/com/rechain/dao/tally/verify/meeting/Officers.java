package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.RecordCheck.Logged;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The accounts that a meeting's log has named as its chairs, and as any of its officers. */
record Officers(Set<String> chairs, Set<String> all) {

    static Officers of(LoggedRecords records, Findings findings) {
        Set<String> chairs = new HashSet<>();
        Set<String> all = new HashSet<>();
        for (JsonNode named : records.of(Kind.OFFICERS)) {
            chairs.add(Fields.text(named, "chair"));
            Optional.ofNullable(named.path("secretary").textValue()).ifPresent(all::add);
            all.addAll(Fields.texts(named, "tellers"));
            findings.note(
                    "Chair %s, secretary %s, tellers %s",
                    named.path("chair").asText(),
                    named.path("secretary").asText("none"),
                    Fields.texts(named, "tellers"));
        }
        all.addAll(chairs);
        return new Officers(chairs, all);
    }

    boolean include(@Nullable UUID id) {
        return id != null && all.contains(id.toString());
    }

    boolean isByChair(JsonNode record) {
        return chairs.contains(record.path("by").asText());
    }

    /** Checks who has moved the end of a vote, and who has signed its sheet. */
    void check(MeetingVote vote, Findings findings) {
        for (Logged move : vote.records().all(Kind.END_MOVED)) {
            findings.require(isByChair(move.fields()), "The end was not moved by a chair.");
        }
        for (Logged sheet : vote.records().all(Kind.PAPER)) {
            findings.require(
                    include(Fields.id(sheet.fields(), "enteredBy"))
                            && include(Fields.id(sheet.fields(), "confirmedBy")),
                    "The sheet is not signed by two officers of the meeting.");
        }
    }
}
