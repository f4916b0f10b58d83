package com.rechain.dao.platform.domain.personaldata;

import java.io.IOException;
import java.util.UUID;

/**
 * One section of the export of a person's data. Each feature that stores personal data implements
 * it.
 */
public interface PersonalData {
    /** Adds this section to the document, under names that no other section uses. */
    void write(UUID personId, PersonalDataDocument document) throws IOException;
}
