package com.rechain.dao.notification.facts.kind;

import static com.rechain.dao.notification.facts.kind.VoteMessage.BALLOT_LINK;
import static com.rechain.dao.notification.facts.kind.VoteMessage.END_TIME;
import static com.rechain.dao.notification.facts.kind.VoteMessage.OPENING;
import static com.rechain.dao.notification.facts.kind.VoteMessage.OPENING_WITHOUT_BALLOT_CHECK;
import static com.rechain.dao.notification.facts.kind.VoteMessage.REMINDER;
import static com.rechain.dao.notification.facts.kind.VoteMessage.RESULT;
import static com.rechain.dao.notification.facts.kind.VoteMessage.WITHDRAWAL;

import java.util.Set;

/** Lists, for each kind of vote, which messages are sent and which phrases they use. */
public enum VoteKind {
    ORDINARY("news.", OPENING, REMINDER, RESULT, WITHDRAWAL, END_TIME, BALLOT_LINK),
    /** Has no ballot link, because only wallets can vote. A follower may use any wallet. */
    TOKEN("token.", OPENING, OPENING_WITHOUT_BALLOT_CHECK, REMINDER, RESULT, WITHDRAWAL, END_TIME),
    /** The meeting's own mails announce the opening, the reminder and the results. */
    POSTAL_MEETING("news.", WITHDRAWAL, END_TIME, BALLOT_LINK),
    /** The chair announces withdrawals in the meeting, and decides when the vote ends. */
    LIVE_MEETING("news.", BALLOT_LINK);

    private final String phrasePrefix;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<VoteMessage> messages;

    VoteKind(String phrasePrefix, VoteMessage... messages) {
        this.phrasePrefix = phrasePrefix;
        this.messages = Set.of(messages);
    }

    public boolean sends(VoteMessage message) {
        return messages.contains(message);
    }

    /** The key prefix of this kind's mail texts, which override the default {@code news.} texts. */
    public String phrasePrefix() {
        return phrasePrefix;
    }
}
