-- Set for the votes of a meeting, which send no mails of their own.
ALTER TABLE proposal ADD COLUMN meeting_form VARCHAR(16) CHARACTER SET ascii COLLATE ascii_bin NULL;

-- A mail about a meeting that is not yet queued for the whole register.
CREATE TABLE meeting_mailing (
    id         BINARY(16)  NOT NULL,
    meeting_id BINARY(16)  NOT NULL,
    space_id   BINARY(16)  NOT NULL,
    kind       VARCHAR(16) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    told_until BINARY(16)  NULL,
    -- When the next page is due, or until when an instance is working on it.
    due_at     DATETIME(6) NOT NULL,
    PRIMARY KEY (id),
    KEY ix_meeting_mailing_due_at (due_at)
);

-- The proof of notice. Unlike mails, these rows do not expire.
CREATE TABLE meeting_notice (
    meeting_id   BINARY(16)  NOT NULL,
    -- An account, or the invitation of an invitee.
    recipient_id BINARY(16)  NOT NULL,
    state        VARCHAR(16) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    changed_at   DATETIME(6) NOT NULL,
    PRIMARY KEY (meeting_id, recipient_id),
    KEY ix_meeting_notice_recipient (recipient_id, meeting_id)
);
