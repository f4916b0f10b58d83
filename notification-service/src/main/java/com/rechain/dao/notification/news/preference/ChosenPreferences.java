package com.rechain.dao.notification.news.preference;

import com.rechain.dao.notification.news.preference.PreferenceRows.AccountPreference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The notification preferences of some people. A preference for a space overrides one for all
 * spaces, which overrides the default of the kind.
 */
public final class ChosenPreferences {
    private final Map<Key, ChannelTimings> chosen = new HashMap<>();

    private record Key(UUID accountId, NotificationKind kind, @Nullable UUID spaceId) {}

    ChosenPreferences(List<AccountPreference> rows) {
        for (AccountPreference owned : rows) {
            Preference one = owned.preference();
            chosen.put(
                    new Key(owned.accountId(), one.kind(), one.spaceId()),
                    new ChannelTimings(one.app(), one.mail()));
        }
    }

    /** When a person wants to be notified of a kind of news in a space. */
    public ChannelTimings timingsFor(
            UUID accountId, NotificationKind kind, @Nullable UUID spaceId) {
        ChannelTimings anywhere =
                chosen.getOrDefault(new Key(accountId, kind, null), kind.byDefault());
        return chosen.getOrDefault(new Key(accountId, kind, spaceId), anywhere);
    }
}
