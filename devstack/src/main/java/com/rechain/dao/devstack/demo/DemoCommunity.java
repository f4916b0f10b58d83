package com.rechain.dao.devstack.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.demo.SpaceScript.Delegation;
import com.rechain.dao.devstack.demo.SpaceScript.Member;
import com.rechain.dao.devstack.demo.SpaceScript.MembershipMessage;
import com.rechain.dao.devstack.demo.VoterRotation.Ballot;
import com.rechain.dao.devstack.launch.Parallel;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A space of the demo on the platform, with its members, settings and delegations. */
final class DemoCommunity {
    private static final int ALL_BASIS_POINTS = 10_000;

    private final SpaceScript script;
    private final DemoPeople people;
    private final String id;
    private final DemoPictures pictures;

    private DemoCommunity(SpaceScript script, DemoPeople people, String id) {
        this.script = script;
        this.people = people;
        this.id = id;
        this.pictures = new DemoPictures(id);
    }

    /** Creates the space with everything but its proposals. */
    static DemoCommunity create(SpaceScript script, DemoPeople people) {
        people.registerAndSignIn(
                Stream.concat(
                                script.roster().stream().map(Member::handle),
                                Stream.of(script.invitations(), script.joinRequests())
                                        .flatMap(List::stream)
                                        .map(MembershipMessage::handle))
                        .toList());
        ApiClient founder = people.get(script.roster().getFirst().handle()).api();
        founder.post("/api/v1/spaces", script.founding()).orFailUnlessConflict();
        String id = founder.get("/api/v1/spaces/" + script.slug()).orFail().text("id");
        DemoCommunity community = new DemoCommunity(script, people, id);
        Parallel.map(script.roster(), community::add);
        community.updateSettings(script.settings());
        script.delegations().forEach(community::delegate);
        script.invitations().forEach(community::invite);
        script.joinRequests().forEach(community::requestToJoin);
        return community;
    }

    String id() {
        return id;
    }

    /** Uploads and sets the space's logo and cover, if the script names them. */
    void setLogoAndCover() {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        upload(script.logo()).ifPresent(key -> change.put("logo", key));
        upload(script.cover()).ifPresent(key -> change.put("cover", key));
        if (!change.isEmpty()) {
            founder().update("PATCH", path(), _ -> change).orFail();
        }
    }

    /** Uploads the proposal's pictures and returns its text with their URLs. */
    List<String> uploadPicturesAndGetBody(ProposalScript proposal) {
        return proposal.hasPictures()
                ? pictures.uploadAndLink(proposal.body(), member(proposal.author()).api())
                : proposal.body();
    }

    SignedIn member(String handle) {
        return people.get(handle);
    }

    /** The members without {@code author}, in the order of the script. */
    List<SignedIn> membersExcept(String author) {
        return script.roster().stream()
                .map(Member::handle)
                .filter(handle -> !handle.equals(author))
                .map(people::get)
                .toList();
    }

    List<Ballot> ballots(ProposalScript proposal) {
        return VoterRotation.assignBallots(people.script(), script, proposal);
    }

    /** The script's proposals that do not exist on the platform yet. */
    List<ProposalScript> missingProposals() {
        JsonNode page = founder().get("/api/v1/proposals?limit=100&spaceId=" + id).orFail().json();
        Set<String> present = new HashSet<>();
        page.path("items").forEach(item -> present.add(item.path("title").asText()));
        return script.proposals().stream()
                .filter(proposal -> !present.contains(proposal.title()))
                .toList();
    }

    private Optional<String> upload(@Nullable String picture) {
        return picture == null ? Optional.empty() : pictures.uploadDrawing(picture, founder());
    }

    private ApiClient founder() {
        return member(script.roster().getFirst().handle()).api();
    }

    private String path() {
        return "/api/v1/spaces/" + id;
    }

    private Reply add(Member member) {
        return founder()
                .put(
                        path() + "/members/" + member(member.handle()).id(),
                        Map.of("role", member.role(), "weight", member.weight()))
                .orFail();
    }

    private void updateSettings(Map<String, Object> changes) {
        if (changes.isEmpty()) {
            return;
        }
        founder()
                .update("PUT", path() + "/settings", current -> changed(current, changes))
                .orFail();
    }

    private static ObjectNode changed(JsonNode version, Map<String, Object> changes) {
        ObjectNode settings = (ObjectNode) version.path("settings");
        changes.forEach(settings::putPOJO);
        return settings;
    }

    private void delegate(Delegation given) {
        Map<String, String> scope =
                given.topic() == null
                        ? Map.of("kind", "SPACE")
                        : Map.of("kind", "TOPIC", "topic", given.topic());
        Map<String, Object> share =
                Map.of("delegateId", member(given.to()).id(), "basisPoints", ALL_BASIS_POINTS);
        member(given.from())
                .api()
                .put(path() + "/delegations", Map.of("scope", scope, "delegates", List.of(share)))
                .orFail();
    }

    private void invite(MembershipMessage letter) {
        founder()
                .post(
                        path() + "/invitations",
                        Map.of("handle", letter.handle(), "message", letter.message()))
                .orFailUnlessConflict();
    }

    private void requestToJoin(MembershipMessage letter) {
        member(letter.handle())
                .api()
                .post(path() + "/join-requests", Map.of("message", letter.message()))
                .orFailUnlessConflict();
    }
}
