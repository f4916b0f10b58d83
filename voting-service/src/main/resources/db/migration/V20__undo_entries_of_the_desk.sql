-- undoes_no is the earlier entry that this one takes back, or asks a second officer to take back. postponed says that a
-- postponement has done it, and not an officer. carried_from is the earlier meeting in which a proxy was given.
ALTER TABLE meeting_journal
    ADD COLUMN undoes_no    INT        NULL,
    ADD COLUMN postponed    BOOLEAN    NOT NULL DEFAULT FALSE,
    ADD COLUMN carried_from BINARY(16) NULL;
