package com.rechain.dao.gateway.content.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.gateway.content.page.memory.PagePartCache;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.lease.PagePartCacheRules;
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
final class AuthorProfiles {
    /** The maximum number of ids in one lookup at user-service. */
    private static final int MAX_PEOPLE = 100;

    private AuthorProfiles() {}

    static Future<Void> addTo(PageRequest page) {
        List<byte[]> found = new ArrayList<>();
        List<String> uncachedIds = new ArrayList<>();
        for (String id : page.authors().stream().limit(MAX_PEOPLE).toList()) {
            PagePart cached = page.findCached(PagePartKind.PEOPLE.uri(id), Service.USER);
            if (cached == null) {
                uncachedIds.add(id);
            } else {
                found.add(cached.json());
            }
        }
        if (uncachedIds.isEmpty()) {
            page.body().addList(PagePartKind.PEOPLE, found);
            return Future.succeededFuture();
        }
        return page.fetch(
                        PagePartKind.PEOPLE,
                        PagePartKind.keyOf(uncachedIds),
                        false,
                        (list, source) -> cacheEachUser(page, list, source))
                .onSuccess(list -> {
                    if (list.isEmpty()) {
                        page.body().addMissing(PagePartKind.PEOPLE);
                    } else {
                        found.addAll(profilesById(list.get()).values());
                        page.body().addList(PagePartKind.PEOPLE, found);
                    }
                })
                .mapEmpty();
    }

    private static void cacheEachUser(
            PageRequest page, PagePart list, PagePartCache.Source source) {
        PagePartCacheRules ofList = source.cacheRules();
        for (Map.Entry<String, byte[]> profile : profilesById(list).entrySet()) {
            String id = profile.getKey();
            List<String> tags = ofList.tags().stream().filter(tag -> tag.endsWith(id)).toList();
            PagePartCacheRules ofUser =
                    new PagePartCacheRules(ofList.readers(), ofList.millis(), false, tags);
            page.cachePart(
                    PagePartKind.PEOPLE.uri(id),
                    new PagePart(profile.getValue(), List.of(), List.of()),
                    new PagePartCache.Source(source.service(), source.requestedAtNanos(), ofUser));
        }
    }

    private static Map<String, byte[]> profilesById(PagePart list) {
        Map<String, byte[]> byId = new LinkedHashMap<>();
        try {
            for (JsonNode person : PagePartKind.JSON.readTree(list.json()).path("items")) {
                byId.put(person.path("id").asText(), person.toString().getBytes(UTF_8));
            }
        } catch (IOException _) {
            // The web app fetches any names that are missing from the page.
        }
        return byId;
    }
}
