package com.rechain.dao.e2e.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.e2e.support.LetterMeeting;
import com.rechain.dao.e2e.support.Platform;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The meeting of a {@link RoleSpace}. Its officers are plain members, and none of the {@link Cast}.
 *
 * @param offices the people by their columns in the table of offices
 * @param canceled the id of another meeting, whose stream ends at once
 */
record RoleMeeting(LetterMeeting hall, Map<String, Person> offices, String canceled) {

    static RoleMeeting begin(RoleSpace space) {
        Person owner = space.cast().owner();
        List<Person> officers = Parallel.map(Collections.nCopies(3, Role.MEMBER), space::another);
        List<String> tellers = List.of(officers.get(0).id());
        LetterMeeting hall =
                LetterMeeting.begin(
                        owner.api(),
                        space.id(),
                        Map.of(
                                "paper",
                                true,
                                "proxyLimit",
                                0,
                                "officers",
                                Map.of("tellerIds", tellers)));
        owner.api()
                .put(
                        Person.path("/meetings/" + hall.id() + "/officers"),
                        Map.of(
                                "tellerIds",
                                tellers,
                                "secretaryId",
                                officers.get(1).id(),
                                "chairId",
                                officers.get(2).id()))
                .orFail();
        String canceled =
                LetterMeeting.notice(owner.api(), space.id(), Map.of()).path("id").asText();
        owner.post("/meetings/" + canceled + "/cancel", Map.of("reason", "For a test"));
        Person link = new Person(Role.MEMBER, hall.memberId(), "", hall.phone(Platform.anyone()));
        return new RoleMeeting(
                hall,
                Map.of(
                        "link",
                        link,
                        "teller",
                        officers.get(0),
                        "secretary",
                        officers.get(1),
                        "chair",
                        officers.get(2)),
                canceled);
    }

    String item() {
        return hall.secondItem().path("id").asText();
    }

    /** The id of a new amendment of this person. */
    String amendment(Person mover) {
        JsonNode all =
                mover.post(
                                "/meetings/" + hall.id() + "/amendments",
                                Map.of(
                                        "itemId",
                                        item(),
                                        "baseHash",
                                        hall.secondItem().at("/text/hash"),
                                        "title",
                                        "Lower fees"))
                        .json()
                        .at("/items/1/amendments");
        return all.get(all.size() - 1).path("id").asText();
    }
}
