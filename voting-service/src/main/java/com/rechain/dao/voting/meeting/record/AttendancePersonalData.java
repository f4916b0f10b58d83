package com.rechain.dao.voting.meeting.record;

import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.voting.box.meeting.AttendanceJournalRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.util.UUID;

/** Exports a person's check-ins, check-outs and proxies for their personal data download. */
@ApplicationScoped
class AttendancePersonalData implements PersonalData {
    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list("meetingJournal", AttendanceJournalRows.ofMember(personId));
        document.list("meetingProxiesHeld", AttendanceJournalRows.ofHolder(personId));
    }
}
