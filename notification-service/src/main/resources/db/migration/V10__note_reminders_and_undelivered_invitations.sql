-- When those who had not voted were last reminded, by the clock or by an admin.
ALTER TABLE proposal
    ADD COLUMN reminded_at DATETIME(6) NULL;

-- What user-service has not been told yet about the mails with invitations.
CREATE TABLE invitation_mail_report (
    state   VARCHAR(16) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    link_id BINARY(16)  NOT NULL,
    PRIMARY KEY (state, link_id)
);
