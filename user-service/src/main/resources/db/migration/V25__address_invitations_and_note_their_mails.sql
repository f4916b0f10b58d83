ALTER TABLE invitation
    -- What the inviter has said about a person who is invited by address.
    ADD COLUMN invitee_name   VARCHAR(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    ADD COLUMN invitee_locale VARCHAR(35)  CHARACTER SET ascii COLLATE ascii_bin NULL,
    -- Why its latest mail has not arrived, or SENT if a delayed one has; null if there was no problem.
    ADD COLUMN mail_state     VARCHAR(16)  CHARACTER SET ascii COLLATE ascii_bin NULL,
    ADD INDEX ix_invitation_space_id_mail_state (space_id, mail_state, id);
