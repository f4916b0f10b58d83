-- The place of a vote in its meeting, as JSON. Null for all other votes.
ALTER TABLE box
    ADD COLUMN meeting TEXT CHARACTER SET ascii COLLATE ascii_bin NULL;

-- A copy of a meeting of proposal-service, with the state of its floor. The row's lock orders the journal and the log
-- records under the meeting's id. The copy is outdated while announced_version is greater than version.
CREATE TABLE meeting (
    meeting_id        BINARY(16) NOT NULL,
    version           BIGINT     NOT NULL DEFAULT 0,
    announced_version BIGINT     NOT NULL DEFAULT 0,
    logged_steps      INT        NOT NULL DEFAULT 0,
    journal_entries   INT        NOT NULL DEFAULT 0,
    subject_id        BINARY(16) NULL,
    document          LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    PRIMARY KEY (meeting_id)
);

-- Arrivals, departures and proxies, numbered from 1 and never changed. A pending entry is a proxy that waits for a second
-- officer, or its withdrawal; the archive's journal has only the others.
CREATE TABLE meeting_journal (
    meeting_id   BINARY(16)  NOT NULL,
    entry_no     INT         NOT NULL,
    pending      BOOLEAN     NOT NULL,
    kind         VARCHAR(16) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    member_id    BINARY(16)  NOT NULL,
    holder_id    BINARY(16)  NULL,
    entered_at   DATETIME(6) NOT NULL,
    held_at      DATETIME(6) NULL,
    entered_by   BINARY(16)  NOT NULL,
    confirmed_by BINARY(16)  NULL,
    PRIMARY KEY (meeting_id, entry_no),
    KEY ix_meeting_journal_member (member_id, meeting_id, entry_no),
    KEY ix_meeting_journal_holder (holder_id, meeting_id, entry_no)
);
