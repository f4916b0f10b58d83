package com.rechain.dao.test.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.encoding.Digests;
import com.rechain.dao.platform.encoding.UncheckedJson;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A meeting of {@link FakeMeetings}. It keeps votes and steps, and checks no permission. */
public final class FakeMeeting {

    private static final ObjectMapper JSON = FakeService.JSON;

    private final UUID id = UUID.randomUUID();
    private final ObjectNode json = JSON.createObjectNode();
    private final Map<String, Subject> subjects = new HashMap<>();
    private final Map<String, JsonNode> publications = new HashMap<>();
    private final FakeProposalService service;

    /** An item or an amendment, with the item that it belongs to. */
    private record Subject(ObjectNode own, ObjectNode item) {
        boolean isAmendment() {
            return own.has("baseHash");
        }

        JsonNode lastVote() {
            return own.path("votes").path(own.path("votes").size() - 1);
        }

        boolean isVoting() {
            return lastVote().path("outcome").isNull();
        }
    }

    FakeMeeting(FakeProposalService service, UUID spaceId, String form, JsonNode officers) {
        this.service = service;
        String end = fromNow(Duration.ofHours(3));
        json.put("id", id.toString())
                .put("spaceId", spaceId.toString())
                .put("state", "NOTICED")
                .put("notes", "")
                .put("noticedEndsAt", end)
                .put("weightDecimals", 0)
                .set("officers", officers);
        json.putObject("details")
                .put("title", "General meeting")
                .put("form", form)
                .put("startsAt", fromNow(Duration.ofMinutes(-1)))
                .put("endsAt", end)
                .put("place", "The boathouse")
                .put("paper", true);
        json.putArray("items");
        addStep("NOTICE", officers.path("chairId").asText(), null)
                .put("at", fromNow(Duration.ofDays(-1)))
                .set("officers", officers.deepCopy());
    }

    public UUID id() {
        return id;
    }

    /** The meeting as it is sent. After a change, call {@link #markChanged}. */
    public ObjectNode json() {
        return json;
    }

    public synchronized void markChanged() {
        long version = json.path("version").asLong() + 1;
        json.put("version", version).put("textVersion", version);
    }

    /** Adds an item of the notice, with complete rules. */
    public synchronized UUID item(
            String title, List<String> choices, String rules, String rulesHash) {
        ObjectNode item =
                json.withArrayProperty("items").addObject().put("inNotice", true).put("note", "");
        item.putArray("amendments");
        return add(
                new Subject(item, item),
                text(title, "", JSON.valueToTree(choices)),
                rules,
                rulesHash);
    }

    /** Adds an admitted amendment, and returns its id. */
    public synchronized UUID amendment(UUID itemId, String body, String rules, String rulesHash) {
        ObjectNode item = Objects.requireNonNull(subjects.get(itemId.toString())).item();
        ObjectNode amendment =
                item.withArrayProperty("amendments")
                        .addObject()
                        .put("moverId", chair())
                        .put("movedAt", fromNow(Duration.ZERO))
                        .put("state", "ADMITTED")
                        .put("baseHash", item.at("/text/hash").asText());
        return add(
                new Subject(amendment, item),
                text(item.at("/text/title").asText(), body, item.at("/text/choices")),
                rules,
                rulesHash);
    }

    /** Publishes a vote as the notice of a postal meeting does, and returns its proposal's id. */
    public synchronized UUID open(UUID subjectId) {
        Subject subject = Objects.requireNonNull(subjects.get(subjectId.toString()));
        publish(
                subject,
                JSON.valueToTree(Map.of("by", chair(), "kind", "FIRST", "excluded", List.of())));
        return UUID.fromString(subject.lastVote().path("proposalId").asText());
    }

    /** The payload of an event about the meeting. */
    public synchronized String event() {
        return json.withObjectProperty("details")
                .deepCopy()
                .retain("title", "form", "startsAt", "endsAt")
                .put("meetingId", id.toString())
                .put("spaceId", json.path("spaceId").asText())
                .put("version", json.path("version").asLong())
                .put("at", fromNow(Duration.ZERO))
                .toString();
    }

    Object openVote(JsonNode opening) {
        Subject subject = subjects.get(opening.path("subjectId").asText());
        if (subject == null) {
            return refusal(400, "malformed-request");
        }
        if (!subject.isVoting()) {
            if (subject.own().path("amendments").findValuesAsText("state").stream()
                    .anyMatch(Set.of("ADMITTED", "VOTING")::contains)) {
                return refusal(409, "amendment-undecided");
            }
            if (opening.hasNonNull("textHash")
                    && !opening.get("textHash").equals(subject.own().at("/text/hash"))) {
                return refusal(409, "text-changed");
            }
            if (publications.size() > opening.path("knownVotes").asInt()) {
                return refusal(409, "vote-undecided");
            }
            publish(subject, opening);
        }
        return JSON.createObjectNode()
                .<ObjectNode>set("meeting", json)
                .set(
                        "publication",
                        publications.get(subject.lastVote().path("proposalId").asText()));
    }

    Object recordResult(JsonNode result) {
        String outcome = result.path("outcome").asText();
        for (Subject subject : subjects.values()) {
            if (subject.isVoting()
                    && subject.lastVote().path("proposalId").equals(result.path("proposalId"))) {
                ((ObjectNode) subject.lastVote()).put("outcome", outcome);
                if (subject.isAmendment()) {
                    amend(subject, outcome.equals("SUCCEEDED"));
                }
                markChanged();
            }
        }
        return json;
    }

    Object cancelVote(JsonNode vote) {
        return recordResult(vote.<ObjectNode>deepCopy().put("outcome", "CANCELED"));
    }

    Object resume(JsonNode act) {
        json.put("state", "NOTICED");
        addStep("RESUMED", act.path("by").asText(), null);
        return json;
    }

    Object addAddendum(JsonNode addendum) {
        addStep("ADDENDUM", addendum.path("by").asText(), null).set("text", addendum.get("text"));
        return json;
    }

    /** Corrects the title and the start, in a meeting whose items all have a vote. */
    public synchronized void correct(String title, Instant startsAt) {
        ObjectNode details = json.withObjectProperty("details");
        ObjectNode correction =
                addStep("CORRECTED", chair(), null).put("text", "A typo").putObject("correction");
        correction.putArray("parts").add("TITLE").add("START");
        correction.putArray("itemIds");
        ObjectNode before = details.deepCopy();
        before.putArray("items");
        for (JsonNode item : json.path("items")) {
            before.withArrayProperty("items")
                    .add(
                            item.withObjectProperty("text")
                                    .deepCopy()
                                    .retain("title", "choices")
                                    .put("id", item.path("id").asText())
                                    .put("textHash", item.at("/text/hash").asText())
                                    .put("rulesHash", item.at("/voting/rulesHash").asText()));
        }
        correction.set("before", before);
        details.put("title", title).put("startsAt", startsAt.toString());
    }

    Object extend(JsonNode extension) {
        if (Instant.parse(extension.path("endsAt").asText())
                .isBefore(Instant.parse(json.at("/details/endsAt").asText()))) {
            return refusal(400, "malformed-request");
        }
        json.withObjectProperty("details").set("endsAt", extension.get("endsAt"));
        addStep("EXTENDED", extension.path("by").asText(), null);
        return json;
    }

    Object enterState(String state, JsonNode act) {
        if (state.equals("FINISHED") && subjects.values().stream().anyMatch(Subject::isVoting)) {
            return refusal(409, "vote-undecided");
        }
        if (!List.of(state, "FINISHED").contains(json.path("state").asText())) {
            json.put("state", state);
            addStep(state, act.path("by").asText(), null);
        }
        return json;
    }

    private void amend(Subject amendment, boolean adopted) {
        amendment.own().put("state", adopted ? "ADOPTED" : "REJECTED");
        if (adopted) {
            amendment.item().putIfAbsent("original", amendment.item().get("text"));
            amendment.item().set("text", amendment.own().get("text"));
            addStep("AMENDED", null, amendment.own().path("id").asText());
        }
    }

    private void publish(Subject subject, JsonNode opening) {
        UUID proposalId = UUID.randomUUID();
        ObjectNode own = subject.own();
        ObjectNode part = opening.<ObjectNode>deepCopy().retain("kind", "excluded", "heldAt");
        own.withArrayProperty("votes")
                .add(
                        part.deepCopy()
                                .put("proposalId", proposalId.toString())
                                .put("textHash", own.at("/text/hash").asText())
                                .put("openedAt", fromNow(Duration.ZERO))
                                .putNull("outcome")
                                .put("declaration", ""));
        List<JsonNode> choices = own.at("/text/choices").valueStream().toList();
        opening.path("withdrawn")
                .forEach(
                        name -> part.withArrayProperty("withdrawn").add(choices.indexOf(name) + 1));
        part.put("meetingId", id.toString())
                .put("meetingTitle", "Assemblée générale")
                .put("rehearsal", json.at("/origin/kind").asText().equals("REHEARSAL"))
                .put("itemId", subject.item().path("id").asText())
                .put("form", json.at("/details/form").asText())
                .set("inNotice", subject.item().get("inNotice"));
        ObjectNode wording =
                own.withObjectProperty("text")
                        .deepCopy()
                        .retain("title", "body", "choices")
                        .set("rules", own.at("/voting/rules"));
        if (subject.isAmendment()) {
            own.put("state", "VOTING");
            part.set("amendmentId", own.get("id"));
            wording.putArray("choices").add("For").add("Against").add("Abstain");
        }
        ObjectNode publication =
                publication(wording, part)
                        .put("proposalId", proposalId.toString())
                        .set("rulesHash", own.at("/voting/rulesHash"));
        publications.put(proposalId.toString(), publication);
        service.publish(proposalId, publication.toString());
        service.wording(proposalId, wording);
        addStep("OPENED", opening.path("by").asText(), proposalId.toString());
    }

    private ObjectNode publication(ObjectNode wording, JsonNode part) {
        String now = fromNow(Duration.ZERO);
        boolean isPostal = part.path("form").asText().equals("POSTAL");
        if (isPostal && publications.isEmpty()) {
            // A postal meeting starts with its first vote.
            json.withObjectProperty("details").put("startsAt", now);
        }
        String start = isPostal ? json.at("/details/startsAt").asText() : now;
        String heldAt = part.path("heldAt").textValue();
        String end = isPostal ? json.at("/details/endsAt").asText() : fromNow(Duration.ofHours(2));
        return wording.deepCopy()
                .put("spaceId", json.path("spaceId").asText())
                .put("bodyHash", Digests.sha256Hex(wording.path("body").asText()))
                .put("publishedAt", now)
                .put("startsAt", heldAt == null ? start : heldAt)
                .put(
                        "endsAt",
                        heldAt == null
                                ? end
                                : Instant.parse(heldAt).plus(1, ChronoUnit.MICROS).toString())
                .set("meeting", part);
    }

    private UUID add(Subject subject, JsonNode text, String rules, String rulesHash) {
        UUID subjectId = UUID.randomUUID();
        JsonNode parsed = UncheckedJson.read(JSON, rules, JsonNode.class);
        ObjectNode own = subject.own().put("id", subjectId.toString()).set("text", text);
        own.putObject("voting")
                .put("system", parsed.path("system").asText())
                .put("rulesHash", rulesHash)
                .set("rules", parsed);
        own.putArray("votes");
        subjects.put(subjectId.toString(), subject);
        markChanged();
        return subjectId;
    }

    private ObjectNode addStep(String kind, @Nullable String by, @Nullable String subjectId) {
        markChanged();
        return json.withArrayProperty("steps")
                .addObject()
                .put("kind", kind)
                .put("at", fromNow(Duration.ZERO))
                .put("by", by)
                .put("subjectId", subjectId);
    }

    private String chair() {
        return json.at("/officers/chairId").asText();
    }

    private static JsonNode text(String title, String body, JsonNode choices) {
        ObjectNode text =
                JSON.createObjectNode()
                        .put("bodyHash", Digests.sha256Hex(body))
                        .<ObjectNode>set("choices", choices)
                        .put("title", title);
        return text.put("hash", Digests.sha256Hex(text.toString()))
                .put("body", body)
                .without("bodyHash");
    }

    private static String fromNow(Duration offset) {
        return Instant.now().plus(offset).truncatedTo(ChronoUnit.MICROS).toString();
    }

    private static FakeService.Reply refusal(int status, String code) {
        return new FakeService.Reply(
                status,
                UncheckedJson.text(
                        JSON,
                        Map.of(
                                "type",
                                "urn:rechain-dao:problem:" + code,
                                "status",
                                status,
                                "code",
                                code,
                                "title",
                                code,
                                "detail",
                                code)));
    }
}
