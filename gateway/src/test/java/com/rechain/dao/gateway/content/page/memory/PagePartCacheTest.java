package com.rechain.dao.gateway.content.page.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.channel.ChannelSubscriber;
import com.rechain.dao.gateway.content.page.memory.PagePartCache.Reader;
import com.rechain.dao.gateway.content.page.memory.PagePartCache.Source;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.lease.AnnouncementChannels;
import com.rechain.dao.platform.lease.PagePartCacheRules;
import com.rechain.dao.platform.security.session.ChangedMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who gets a kept part, and until when. The test plays Redis, and moves the clock. */
class PagePartCacheTest {
    private static final String SPACE = UUID.randomUUID().toString();
    private static final Reader ADA = new Reader(UUID.randomUUID(), SPACE);
    private static final Reader BOB = new Reader(UUID.randomUUID(), SPACE);

    private long now = -TimeUnit.SECONDS.toNanos(3);
    private final List<String> published = new ArrayList<>();
    private final PageInvalidations changes = new PageInvalidations(() -> now);
    private final CacheLeaseSubscriber holder =
            new CacheLeaseSubscriber(
                    changes, (channel, message) -> published.add(channel + " " + message));
    private final PagePartCache<String> memory =
            new PagePartCache<>(changes, 100_000, String::length);
    private boolean proposalsBeat = true;

    @BeforeEach
    void aGatewayWithBothLeases() {
        holder.setConnected(true);
        seconds(6);
    }

    @Test
    void aPartGoesOnlyToTheReadersOfItsMark() {
        keep("shared", SPACE);
        keep("own", PagePartCacheRules.CALLER);
        keep("public", PagePartCacheRules.ANYONE);
        keep("unknown", "moderators");
        Reader elsewhere = new Reader(UUID.randomUUID(), UUID.randomUUID().toString());

        assertThat(found(ADA)).containsExactly("shared", "own", "public");
        assertThat(found(BOB)).containsExactly("shared", "public");
        assertThat(found(elsewhere)).containsExactly("public");
        assertThat(found(new Reader(BOB.userId(), null))).containsExactly("public");
    }

    @Test
    void itLastsAsLongAsItsMarkSays() {
        keep("shared", SPACE);

        seconds(59);
        assertThat(found(ADA)).containsExactly("shared");
        seconds(1);
        assertThat(found(ADA)).isEmpty();
    }

    @Test
    void anInvalidationEndsItAndWhatIsFetchedWithinTwoSeconds() {
        keep("shared", SPACE);
        keep("public", PagePartCacheRules.ANYONE);

        invalidate("tag:shared");
        assertThat(found(ADA)).containsExactly("public");
        seconds(2);
        keep("shared", SPACE);
        assertThat(found(ADA)).containsExactly("public");
        seconds(1);
        keep("shared", SPACE);
        assertThat(found(ADA)).containsExactly("shared", "public");
    }

    @Test
    void figuresThatMayLagOutliveAnInvalidationForASecond() {
        PagePartCacheRules mark = new PagePartCacheRules(SPACE, 60_000, true, List.of("vote:1"));
        memory.put("shared", ADA.userId(), "shared", new Source(Service.VOTING, now, mark));

        invalidate("vote:1");

        assertThat(found(BOB)).containsExactly("shared");
        seconds(1);
        assertThat(found(BOB)).isEmpty();
    }

    @Test
    void aFlushOrTooManyChangesEndEverything() {
        keep("shared", SPACE);
        invalidate("cache:comments");
        assertThat(found(ADA)).isEmpty();

        seconds(3);
        keep("shared", SPACE);
        for (int i = 0; i <= InvalidationTimesByTag.MAX_TAGS; i++) {
            changes.invalidate("other:" + i);
        }
        assertThat(found(ADA)).isEmpty();
    }

    @Test
    void aChangeOfAMemberIsAppliedBeforeItIsAcknowledged() {
        keep("own", PagePartCacheRules.CALLER);

        holder.receive("tell users-1 7 member " + ADA.userId());

        assertThat(found(ADA)).isEmpty();
        assertThat(published).singleElement().asString().matches("dao:instance:users-1 ack \\S+ 7");
    }

    @Test
    void aChangeWhoseAnnouncementWasLostComesWithTheList() {
        keep("own", PagePartCacheRules.CALLER);

        list(0, new ChangedMembers.Change(ADA.userId(), Instant.EPOCH));

        assertThat(found(ADA)).isEmpty();
    }

    @Test
    void nothingIsUsedWithoutEitherLease() {
        keep("public", PagePartCacheRules.ANYONE);

        list(2_000);
        assertThat(found(ADA)).isEmpty();
        list(0);
        assertThat(found(ADA)).containsExactly("public");
        now += TimeUnit.SECONDS.toNanos(2);
        list(0);
        assertThat(found(ADA)).isEmpty();
    }

    @Test
    void aGapInTheMessagesEndsWhatIsOlder() {
        keep("shared", SPACE);

        holder.setConnected(false);
        assertThat(found(ADA)).isEmpty();
        holder.setConnected(true);
        seconds(6);
        keep("public", PagePartCacheRules.ANYONE);

        assertThat(found(ADA)).containsExactly("public");
    }

    @Test
    void anInstanceThatFallsSilentMayHaveChangedSomething() {
        keep("shared", SPACE);

        proposalsBeat = false;
        seconds(3);
        assertThat(found(ADA)).isEmpty();
        proposalsBeat = true;
        seconds(3);

        assertThat(found(ADA)).isEmpty();
    }

    @Test
    void aLossThatOnlyTheShutdownNoticeRevealsEndsWhatIsOlder() {
        ofProposals().receive("count proposals-2 0");
        keep("shared", SPACE);

        holder.receive("bye users-1 5");
        assertThat(found(ADA)).containsExactly("shared");
        holder.receive("bye proposals-2 1");
        assertThat(found(ADA)).isEmpty();
        seconds(3);
        keep("public", PagePartCacheRules.ANYONE);

        assertThat(found(ADA)).containsExactly("public");
        assertThat(changes.gaps()).isEqualTo(1);
    }

    @Test
    void numberedMessagesThatAreNoInvalidationsLeaveNoGap() {
        ofProposals().receive("count proposals-1 0");
        keep("shared", SPACE);
        keep("public", PagePartCacheRules.ANYONE);

        ofProposals().receive("number proposals-1 2\n1 tag:shared");
        ofProposals().receive("tell proposals-1 7 number proposals-1 1\nwrote someone 1");
        ofProposals().receive("count proposals-1 2");
        seconds(3);

        assertThat(found(ADA)).containsExactly("public");
    }

    private void keep(String address, String readers) {
        PagePartCacheRules mark =
                new PagePartCacheRules(readers, 60_000, false, List.of("tag:" + address));
        memory.put(
                address,
                ADA.userId(),
                address,
                new Source(
                        Service.PROPOSAL,
                        now,
                        PagePartCacheRules.read(mark.write()).orElseThrow()));
    }

    private List<String> found(Reader reader) {
        return List.of("shared", "own", "public", "unknown").stream()
                .filter(address -> address.equals(memory.find(address, reader)))
                .toList();
    }

    private void invalidate(String tag) {
        ofProposals().receive("1 " + tag);
    }

    private ChannelSubscriber ofProposals() {
        return holder.subscribers().stream()
                .filter(one ->
                        one.channel().equals(AnnouncementChannels.ofService("proposal-service")))
                .findAny()
                .orElseThrow();
    }

    private void list(long ageMillis, ChangedMembers.Change... changed) {
        changes.members().applyPolled(new ChangedMembers(ageMillis, List.of(changed)), now);
    }

    private void seconds(int count) {
        for (int i = 0; i < count; i++) {
            now += TimeUnit.SECONDS.toNanos(1);
            if (proposalsBeat) {
                holder.receive("beat proposals-1 0 proposal-service");
            }
            published.clear();
            holder.everySecond();
            holder.receive(
                    published.removeFirst().substring(AnnouncementChannels.PLATFORM.length() + 1));
            list(0);
        }
    }
}
