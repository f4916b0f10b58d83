package com.rechain.dao.voting.meeting.record;

import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.voting.box.meeting.JournalRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.util.UUID;

/**
 * A person's arrivals and departures at meetings, and the proxies that the person has given or
 * held.
 */
@ApplicationScoped
class MeetingAttendance implements PersonalData {
    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list("meetingJournal", JournalRows.ofMember(personId));
        document.list("meetingProxiesHeld", JournalRows.ofHolder(personId));
    }
}
