package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.RecordCheck.Logged;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A meeting's officers (chair, secretary, tellers) from one step onwards. Later officers are
 * included, because the log does not show whether they were appointed before or after an action
 * within a vote.
 *
 * @param appointments the log records that name officers, beginning with the current one
 */
record Officers(List<JsonNode> appointments) {

    static Officers of(LoggedRecords records, Findings findings) {
        List<JsonNode> named = records.of(Kind.OFFICERS);
        for (JsonNode one : named) {
            findings.note(
                    "Chair %s, secretary %s, tellers %s",
                    Fields.text(one, "chair"),
                    one.path("secretary").asText("none"),
                    Fields.texts(one, "tellers"));
        }
        if (named.size() > 1) {
            findings.caveat("The officers were changed after the notice.");
        }
        return new Officers(named);
    }

    /** Returns the officers from this record onwards, without those that it replaced. */
    Officers from(JsonNode change) {
        return new Officers(
                appointments.subList(appointments.indexOf(change), appointments.size()));
    }

    boolean include(@Nullable UUID id) {
        return id != null && appointments.stream().anyMatch(one -> names(one, id.toString()));
    }

    boolean isByCurrentChair(JsonNode record) {
        return !appointments.isEmpty() && isByChair(record, appointments.getFirst());
    }

    /** Checks that a chair moved the vote's end, and that officers handled its paper ballots. */
    void check(MeetingVote vote, Findings findings) {
        for (Logged move : vote.records().all(Kind.END_MOVED)) {
            findings.require(
                    appointments.stream().anyMatch(one -> isByChair(move.fields(), one)),
                    "The end was not moved by a chair.");
        }
        findings.require(
                vote.ids(Kind.ATTENDED, "waivedBy").stream().allMatch(this::include),
                "Someone who is no officer has decided to count without paper.");
        for (Logged sheet : vote.records().all(Kind.PAPER)) {
            findings.require(
                    include(Fields.id(sheet.fields(), "enteredBy"))
                            && include(Fields.id(sheet.fields(), "confirmedBy")),
                    "The sheet is not signed by two officers of the meeting.");
        }
    }

    private static boolean isByChair(JsonNode record, JsonNode officers) {
        return record.path("by").equals(officers.path("chair"));
    }

    private static boolean names(JsonNode officers, String id) {
        return id.equals(officers.path("chair").asText())
                || id.equals(officers.path("secretary").asText())
                || Fields.texts(officers, "tellers").contains(id);
    }
}
