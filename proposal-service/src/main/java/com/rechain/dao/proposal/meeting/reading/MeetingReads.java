package com.rechain.dao.proposal.meeting.reading;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.meeting.MeetingLifecycle;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps;
import com.rechain.dao.proposal.meeting.MeetingRows;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Reads single meetings from the replica, and caches their responses. */
@Startup
@ApplicationScoped
public class MeetingReads {

    private final TieredCache<UUID, CachedMeeting> cache;
    private final MeetingRows rows;
    private final ReplicaReads reads;
    private final Freshness freshness;
    private final PrimaryTime time;
    private final ObjectMapper json;

    MeetingReads(
            CacheRegistry caches,
            MeetingRows rows,
            ReplicaReads reads,
            Freshness freshness,
            PrimaryTime time,
            ObjectMapper json,
            ProposalConfig config) {
        this.rows = rows;
        this.reads = reads;
        this.freshness = freshness;
        this.time = time;
        this.json = json;
        cache =
                caches.create(
                        CacheSpec.<UUID, CachedMeeting>named("agendas")
                                .keyedBy("a meeting's id", UUID::fromString)
                                .holding(
                                        "the meeting, and its responses for members and guests",
                                        shown -> 3 * shown.forMembers().json().length)
                                .expiringAfter(config.cache().ttl())
                                .keptUnderLease()
                                .limitedToBytes(config.cache().maximumBytes())
                                .taggedBy(id -> List.of(MeetingLifecycle.tag(id)))
                                .loadedBy(this::load)
                                .oldWithoutPrimary()
                                .build());
    }

    /** A meeting with its serialized responses. The one for non-members omits how to join. */
    record CachedMeeting(
            Meeting meeting, PreparedResponse forMembers, PreparedResponse forGuests) {}

    /** Returns the meeting, and reloads it if the cached one is older than {@code leastVersion}. */
    CachedMeeting require(UUID id, long leastVersion) {
        Optional<CachedMeeting> known =
                freshness.fromCache(requiredMicros -> cache.get(id, requiredMicros).find());
        if (known.map(shown -> shown.meeting().version()).orElse(0L) < leastVersion) {
            MemoryFirst.leaveEventLoop();
            known = cache.get(id, time.latest()).find();
        }
        return known.orElseThrow(() -> MeetingRefusals.noMeeting(id));
    }

    private Versioned<Optional<CachedMeeting>> load(UUID id, long requiredMicros) {
        Versioned<Optional<Meeting>> found =
                reads.read(requiredMicros, connection -> rows.find(connection, id));
        return new Versioned<>(found.version(), found.value().map(this::shown));
    }

    private CachedMeeting shown(Meeting meeting) {
        ObjectNode forGuests = json.valueToTree(meeting);
        forGuests.withObjectProperty("details").putNull("joining");
        forGuests
                .findParents("joiningHash")
                .forEach(notice -> ((ObjectNode) notice).putNull("joiningHash"));
        return new CachedMeeting(
                meeting,
                response(meeting, MeetingRouteSteps.etag(meeting), meeting),
                response(meeting, "\"" + meeting.version() + "-guest\"", forGuests));
    }

    private PreparedResponse response(Meeting meeting, String etag, Object view) {
        return PreparedResponse.plain(
                PreparedResponse.FOREVER, meeting.spaceId(), etag, UncheckedJson.bytes(json, view));
    }
}
