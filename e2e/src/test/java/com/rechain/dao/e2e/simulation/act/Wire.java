package com.rechain.dao.e2e.simulation.act;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.e2e.simulation.model.Question;
import com.rechain.dao.e2e.simulation.model.Terms;
import com.rechain.dao.e2e.simulation.model.Text;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Translates between the model and the JSON of the API. */
public final class Wire {
    private Wire() {}

    public static Text text(JsonNode shown) {
        return new Text(
                shown.path("body").asText(),
                shown.path("choices").valueStream().map(JsonNode::asText).toList());
    }

    /** An item or an amendment of a meeting; a missing node if it has none with this id. */
    public static JsonNode subject(JsonNode meeting, String id) {
        return meeting.path("items")
                .valueStream()
                .flatMap(item ->
                        Stream.concat(Stream.of(item), item.path("amendments").valueStream()))
                .filter(subject -> subject.path("id").asText().equals(id))
                .findFirst()
                .orElse(meeting.path("none"));
    }

    /** The request that gives a meeting as it was read, with another body for one item. */
    static ObjectNode notice(JsonNode meeting, String itemId, String body) {
        ObjectNode notice = meeting.path("details").deepCopy();
        for (JsonNode item : meeting.path("items")) {
            ObjectNode wanted = notice.withArrayProperty("items").addObject();
            Stream.of(
                            "/id",
                            "/excluded",
                            "/text/title",
                            "/text/body",
                            "/text/choices",
                            "/voting/system",
                            "/voting/rules")
                    .forEach(field ->
                            wanted.set(
                                    field.substring(field.lastIndexOf('/') + 1), item.at(field)));
            if (item.path("id").asText().equals(itemId)) {
                wanted.put("body", body);
            }
        }
        return notice;
    }

    static Map<String, String> quorum(String base) {
        return Map.of("base", base, "comparison", "GE", "numerator", "1", "denominator", "3");
    }

    /** The fields of an item or a draft. */
    static Map<String, Object> content(String title, Question question, Map<String, ?> moreRules) {
        Terms terms = question.terms();
        Map<String, Object> rules = new HashMap<>(moreRules);
        rules.put("oneMemberOneVote", terms.oneEach());
        rules.put("ties", terms.runoff() ? "RUNOFF" : terms.isElection() ? "STATUS_QUO" : "DEFEAT");
        if (terms.isElection()) {
            rules.put(
                    "method",
                    Map.of("seats", "" + terms.seats(), "secondRound", terms.secondRound()));
        }
        if (terms.majority() || !terms.isElection()) {
            rules.put(
                    "approval",
                    Map.of(
                            "base",
                            "FOR_AGAINST",
                            "comparison",
                            "GT",
                            "numerator",
                            "1",
                            "denominator",
                            "2"));
        }
        return new HashMap<>(
                Map.of(
                        "title",
                        title,
                        "body",
                        question.text().body(),
                        "system",
                        terms.isElection() ? "approval" : "basic",
                        "choices",
                        question.text().choices(),
                        "rules",
                        rules));
    }
}
