-- The codes of a meeting's letters, and the links of its mails that were used. The row of mail_link tells whether one
-- still works.
CREATE TABLE meeting_link (
    meeting_id BINARY(16)  NOT NULL,
    account_id BINARY(16)  NOT NULL,
    link_id    BINARY(16)  NOT NULL,
    -- The SHA-256 of the code; null for the link of a mail.
    code_hash  BINARY(32)  NULL,
    created_at DATETIME(6) NOT NULL,
    used_at    DATETIME(6) NULL,
    PRIMARY KEY (meeting_id, account_id, link_id),
    CONSTRAINT uq_meeting_link_code_hash UNIQUE (code_hash),
    KEY ix_meeting_link_account_id (account_id, meeting_id, link_id)
);
