package com.rechain.dao.gateway.content.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.gateway.content.page.memory.PartMemory;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.lease.PartMark;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds the user profiles of a page's authors to the page's JSON, so that the app can show their
 * names. Profiles are cached per user, because each page has different authors.
 */
final class Names {
    /** The maximum number of ids in one lookup at user-service. */
    private static final int MAX_PEOPLE = 100;

    private Names() {}

    static Future<Void> addTo(PageRequest page) {
        List<byte[]> found = new ArrayList<>();
        List<String> uncachedIds = new ArrayList<>();
        for (String id : page.authors().stream().limit(MAX_PEOPLE).toList()) {
            Part cached = page.findCached(PartKind.PEOPLE.uri(id), Service.USER);
            if (cached == null) {
                uncachedIds.add(id);
            } else {
                found.add(cached.json());
            }
        }
        if (uncachedIds.isEmpty()) {
            page.body().addList(PartKind.PEOPLE, found);
            return Future.succeededFuture();
        }
        return page.fetch(
                        PartKind.PEOPLE,
                        PartKind.keyOf(uncachedIds),
                        false,
                        (list, source) -> cacheEachUser(page, list, source))
                .onSuccess(list -> {
                    if (list.isEmpty()) {
                        page.body().addMissing(PartKind.PEOPLE);
                    } else {
                        found.addAll(profilesById(list.get()).values());
                        page.body().addList(PartKind.PEOPLE, found);
                    }
                })
                .mapEmpty();
    }

    private static void cacheEachUser(PageRequest page, Part list, PartMemory.Source source) {
        PartMark ofList = source.mark();
        for (Map.Entry<String, byte[]> profile : profilesById(list).entrySet()) {
            String id = profile.getKey();
            List<String> tags = ofList.tags().stream().filter(tag -> tag.endsWith(id)).toList();
            PartMark ofUser = new PartMark(ofList.readers(), ofList.millis(), false, tags);
            page.keep(
                    PartKind.PEOPLE.uri(id),
                    new Part(profile.getValue(), List.of(), List.of()),
                    new PartMemory.Source(source.service(), source.askedAt(), ofUser));
        }
    }

    private static Map<String, byte[]> profilesById(Part list) {
        Map<String, byte[]> byId = new LinkedHashMap<>();
        try {
            for (JsonNode person : PartKind.JSON.readTree(list.json()).path("items")) {
                byId.put(person.path("id").asText(), person.toString().getBytes(UTF_8));
            }
        } catch (IOException _) {
            // The web app fetches any names that are missing from the page.
        }
        return byId;
    }
}
